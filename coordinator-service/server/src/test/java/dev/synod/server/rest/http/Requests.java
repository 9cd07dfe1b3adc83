package dev.synod.server.rest.http;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Requests and answers without a port. */
public final class Requests {

    private Requests() {}

    public static RestRequest get() {
        return of("GET", Map.of(), CompletableFuture::new);
    }

    public static RestRequest of(String method, Map<String, List<String>> parameters, ClientConnection connection) {
        return new RestRequest(
                new RestRequest.Head(method, "/", "", List.of(""), parameters, "localhost", new HttpHeaders()),
                new RestRequest.Client(connection, InetAddress.getLoopbackAddress(), Optional.empty()));
    }

    /** Keeps the status and the headers. */
    static final class Recorded implements RestResponse {

        private final Map<String, String> headers = new HashMap<>();
        private final OutputStream client;
        private int status = 200;

        Recorded(OutputStream client) {
            this.client = client;
        }

        @Override
        public int status() {
            return status;
        }

        @Override
        public void setStatus(int code) {
            status = code;
        }

        @Override
        public @Nullable String header(String name) {
            return headers.get(name);
        }

        @Override
        public void setHeader(String name, String value) {
            headers.put(name, value);
        }

        @Override
        public OutputStream body() {
            return client;
        }

        @Override
        public void flush() throws IOException {
            client.flush();
        }

        @Override
        public void beforeSending(Runnable work) {}

        @Override
        public boolean reset() {
            return false;
        }

        @Override
        public void abort() {}
    }
}

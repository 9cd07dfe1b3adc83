package dev.synod.bench.servers;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Blocking requests with JSON over kept connections, one for each thread. Synod and etcd get the same client. */
public final class JsonCalls implements Closeable {

    private static final int CONNECTIONS = 256;

    private final CloseableHttpClient http;
    private final Optional<String> token;

    JsonCalls() {
        this(SSLContexts.createDefault(), Optional.empty());
    }

    JsonCalls(SSLContext tls, Optional<String> token) {
        this.token = token;
        http = HttpClients.createMinimal(PoolingHttpClientConnectionManagerBuilder.create()
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls))
                .setMaxConnTotal(CONNECTIONS)
                .setMaxConnPerRoute(CONNECTIONS)
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setSocketTimeout(Timeout.ofSeconds(30))
                        .setValidateAfterInactivity(TimeValue.ofSeconds(2))
                        .build())
                .build());
    }

    /** Returns the answer, and throws if its status says that the request has failed. */
    public JsonNode send(String method, URI node, String path) throws IOException {
        return send(ClassicRequestBuilder.create(method).setUri(node.resolve(path)));
    }

    /** Returns the answer, and throws if its status says that the request has failed. */
    public JsonNode send(String method, URI node, String path, Object body) throws IOException {
        return send(ClassicRequestBuilder.create(method)
                .setUri(node.resolve(path))
                .setEntity(JsonMapper.shared().writeValueAsBytes(body), ContentType.APPLICATION_JSON));
    }

    private JsonNode send(ClassicRequestBuilder request) throws IOException {
        token.ifPresent(secret -> request.addHeader("Authorization", "Bearer " + secret));
        return http.execute(request.build(), answer -> {
            var body = answer.getEntity() == null ? "" : EntityUtils.toString(answer.getEntity());
            if (answer.getCode() >= 300) {
                throw new IOException(request.getUri() + " answers " + answer.getCode() + " " + body);
            }
            return JsonMapper.shared().readTree(body);
        });
    }

    @Override
    public void close() throws IOException {
        http.close();
    }
}

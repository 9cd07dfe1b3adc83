package dev.synod.server.rest.http;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** The answer to an {@link RestRequest}. The port sends what is left of it when the request is served. */
public interface RestResponse {

    int status();

    void setStatus(int code);

    @Nullable String header(String name);

    void setHeader(String name, String value);

    /** Writing may wait for the client, and fails if that has gone. To flush or close this stream does nothing. */
    OutputStream body();

    /** Sends the headers, and the body so far. An event loop must not call this. */
    void flush() throws IOException;

    /** Runs this when the status is final and the headers are about to be sent. */
    void beforeSending(Runnable work);

    /** Forgets the headers and the body; false if some of them are sent. */
    boolean reset();

    /** Closes the connection, so that the client does not take a part of the answer for the whole. */
    void abort();
}

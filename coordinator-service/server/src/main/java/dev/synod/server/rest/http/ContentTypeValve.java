package dev.synod.server.rest.http;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Locale;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.springframework.http.HttpHeaders;

/**
 * Removes a {@code Content-Type} with a wildcard, which names no type. Spring throws an exception for it on many paths,
 * also on those that need no credentials. So anybody could fill the log with stack traces.
 *
 * <p>It also removes one other than JSON if there is no body. Many clients add it to each POST, and Spring refuses it.
 */
public final class ContentTypeValve extends ValveBase {

    public ContentTypeValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        if (type != null && (type.split(";", 2)[0].contains("*") || isNeedless(type, request))) {
            request.getCoyoteRequest().getMimeHeaders().removeHeader(HttpHeaders.CONTENT_TYPE);
        }
        getNext().invoke(request, response);
    }

    private static boolean isNeedless(String type, Request request) {
        return !request.getCoyoteRequest().getResponse().isError() // else its length may be no number
                && request.getContentLengthLong() <= 0
                && request.getHeader(HttpHeaders.TRANSFER_ENCODING) == null
                && !type.toLowerCase(Locale.ROOT).contains("json"); // so a missing JSON body is reported as missing
    }
}

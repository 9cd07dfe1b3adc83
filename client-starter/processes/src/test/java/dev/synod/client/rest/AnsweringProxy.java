package dev.synod.client.rest;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A proxy that passes all on, but twice answers each request that gives something back with its own page. The status is
 * in the name: 404 for the lock {@code behind-404}.
 */
final class AnsweringProxy extends NodeProxy {

    private static final Pattern STATUS = Pattern.compile("behind-(\\d+)");
    private static final int TIMES = 2;

    private final Map<String, Integer> answered = new HashMap<>();
    private volatile boolean answers;

    AnsweringProxy(URI target) throws IOException {
        super(target);
    }

    void beginToAnswer() {
        answers = true;
    }

    @Override
    void handle(HttpExchange exchange, String line, byte[] body) throws IOException, InterruptedException {
        var named = STATUS.matcher(line);
        if (named.find() && isAnsweredHere(line)) {
            int status = Integer.parseInt(named.group(1));
            var page = ("<html><title>" + status + "</title></html>").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            send(exchange, status, page);
        } else {
            passOn(askNode(exchange, body), exchange);
        }
    }

    private synchronized boolean isAnsweredHere(String request) {
        boolean givesBack = (request.startsWith("DELETE ") && !request.contains("/sessions/"))
                || (request.startsWith("POST ") && request.endsWith("/outcome"));
        return answers && givesBack && answered.merge(request, 1, Integer::sum) <= TIMES;
    }
}

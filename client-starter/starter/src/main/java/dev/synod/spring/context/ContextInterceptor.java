package dev.synod.spring.context;

import dev.synod.client.CausalContextHolder;
import java.io.IOException;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/** Adds the thread's causal context to requests of a {@code RestClient}, and merges the response's into it. */
public final class ContextInterceptor implements ClientHttpRequestInterceptor {

    private final ContextHeader header;

    public ContextInterceptor(ContextHeader header) {
        this.header = header;
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        var host = request.getURI().getHost();
        if (request.getHeaders().getFirst(ContextHeader.NAME) == null) {
            header.to(host).ifPresent(known -> request.getHeaders().set(ContextHeader.NAME, known));
        }
        var answer = execution.execute(request, body);
        if (header.tells(host)) {
            CausalContextHolder.learn(header.read(answer.getHeaders().getFirst(ContextHeader.NAME)));
        }
        return answer;
    }
}

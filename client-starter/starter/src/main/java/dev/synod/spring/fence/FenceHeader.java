package dev.synod.spring.fence;

import dev.synod.client.Lease;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.lease.ThreadLeases;
import java.io.IOException;
import java.util.stream.Collectors;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Adds the current thread's fencing token to HTTP requests, for a {@link FenceFilter} to check. Use it in clients of
 * services that guard the same names: {@code RestClient.builder().requestInterceptor(new FenceHeader())}.
 * The header contains the lock's name, and goes to every host that this client calls or is redirected to.
 *
 * <p>A request fails with {@code LeaseLostException} if the lease of a call around the current one is lost.
 */
public final class FenceHeader implements ClientHttpRequestInterceptor {

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        ThreadLeases.requireEnclosingValid();
        CurrentLease.current().ifPresent(lease -> request.getHeaders().set(FenceFilter.HEADER, text(lease)));
        return execution.execute(request, body);
    }

    private static String text(Lease lease) {
        return lease.fencingTokens().entrySet().stream()
                .map(token -> token.getKey() + "=" + token.getValue())
                .collect(Collectors.joining(","));
    }
}

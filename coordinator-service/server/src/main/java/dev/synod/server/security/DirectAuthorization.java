package dev.synod.server.security;

import dev.synod.server.rest.connection.DirectFilter;
import dev.synod.service.InvalidRequestException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.tomcat.util.net.SSLSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.server.resource.web.BearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.DefaultBearerTokenResolver;
import org.springframework.security.web.header.HeaderWriter;
import org.springframework.security.web.header.writers.CacheControlHeadersWriter;
import org.springframework.security.web.header.writers.CompositeHeaderWriter;
import org.springframework.security.web.header.writers.HstsHeaderWriter;
import org.springframework.security.web.header.writers.XContentTypeOptionsHeaderWriter;
import org.springframework.security.web.header.writers.XXssProtectionHeaderWriter;
import org.springframework.security.web.header.writers.frameoptions.XFrameOptionsHeaderWriter;
import org.springframework.web.method.HandlerMethod;

/**
 * Lets a request skip Spring Security's filters if its caller is known and has all rights that it needs. The checks are
 * the same. Those filters answer all other requests, so refusals are written in one place.
 */
public final class DirectAuthorization implements DirectFilter {

    private final CallerAuthentication callers;
    private final BearerTokenResolver tokens = new DefaultBearerTokenResolver();

    /** What Spring Security adds by default. */
    private final HeaderWriter headers = new CompositeHeaderWriter(List.of(
            new XContentTypeOptionsHeaderWriter(),
            new XXssProtectionHeaderWriter(),
            new CacheControlHeadersWriter(),
            new HstsHeaderWriter(),
            new XFrameOptionsHeaderWriter()));

    DirectAuthorization(CallerAuthentication callers) {
        this.callers = callers;
    }

    @Override
    public boolean accepts(HttpServletRequest request) {
        try {
            var known = authenticate(request);
            known.ifPresent(authentication -> CallerAuthentication.store(authentication, request));
            return known.isPresent();
        } catch (AuthenticationException refused) {
            return false;
        }
    }

    /** Whether a request comes from a known caller. It never blocks, and does not change the request. */
    public boolean isKnown(HttpServletRequest request) {
        try {
            var token = tokens.resolve(request);
            return token == null ? authenticate(request).isPresent() : callers.isKnown(token, Instant.now());
        } catch (AuthenticationException refused) {
            return false;
        }
    }

    /** If a request has a token, its certificate does not count. */
    private Optional<Authentication> authenticate(HttpServletRequest request) {
        var token = tokens.resolve(request);
        if (token != null) {
            return callers.authenticateAtOnce(token);
        }
        return request.getAttribute(SSLSupport.CERTIFICATE_KEY) instanceof X509Certificate[] chain
                ? callers.authenticateAtOnce(List.of(chain))
                : Optional.empty();
    }

    @Override
    public boolean allows(HttpServletRequest request, HandlerMethod endpoint, @Nullable Object body) {
        try {
            AuthorizationInterceptor.authorize(request, endpoint);
            if (body != null) {
                BodyAuthorization.authorize(request, body);
            }
            return true;
        } catch (InvalidRequestException | IllegalStateException refused) {
            return false;
        }
    }

    @Override
    public void addHeaders(HttpServletRequest request, HttpServletResponse response) {
        headers.writeHeaders(request, response);
    }
}

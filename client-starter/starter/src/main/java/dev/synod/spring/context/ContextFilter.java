package dev.synod.spring.context;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.CallableProcessingInterceptor;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Handles each servlet request with the causal context of its caller, and without that of earlier requests. If the
 * caller sent a context, the response returns the current one, as of the beginning of the body. A controller's
 * {@code Callable} counts as part of the request. What other threads learn, such as one that completes a returned
 * future, is not in the response.
 *
 * <p>This applies only to callers whose address is in {@code synod.client.context.hosts}. For all others, the header is
 * ignored and the response has none: the header reveals process names and the number of events, and an accepted context
 * moves the logical time of all later events.
 */
public final class ContextFilter extends OncePerRequestFilter {

    private final ContextHeader header;

    public ContextFilter(ContextHeader header) {
        this.header = header;
    }

    /** The second dispatch writes the response. */
    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    /**
     * The caller's address as the servlet container reports it. An earlier filter may wrap the request and replace the
     * address by one from a header, which can be forged.
     */
    private static @Nullable String address(ServletRequest request) {
        var asked = request;
        while (asked instanceof ServletRequestWrapper wrapper) {
            asked = wrapper.getRequest();
        }
        return asked.getRemoteAddr();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        var said = header.believes(address(request)) ? request.getHeader(ContextHeader.NAME) : null;
        var known = known(request);
        var before = CausalContextHolder.current();
        CausalContextHolder.replace(known.merge(header.read(said)));
        try {
            if (said == null) {
                chain.doFilter(request, response);
            } else {
                serveAndTell(request, new ContextResponseWrapper(response, header), chain);
            }
        } finally {
            known.merge(CausalContextHolder.current());
            CausalContextHolder.replace(before);
        }
    }

    /** Tells also if the handler throws: it may have published before, and the error page keeps the header. */
    private static void serveAndTell(HttpServletRequest request, ContextResponseWrapper response, FilterChain chain)
            throws ServletException, IOException {
        try {
            chain.doFilter(request, response);
        } finally {
            if (!request.isAsyncStarted()) {
                response.tell();
            }
        }
    }

    private static KnownToRequest known(HttpServletRequest request) {
        var async = WebAsyncUtils.getAsyncManager(request);
        if (async.getCallableInterceptor(KnownToRequest.class) instanceof KnownToRequest known) {
            return known;
        }
        var known = new KnownToRequest();
        async.registerCallableInterceptor(KnownToRequest.class, known);
        return known;
    }

    /** The context of one request, across its dispatches and the thread that runs a controller's {@code Callable}. */
    private static final class KnownToRequest implements CallableProcessingInterceptor {

        private final AtomicReference<CausalContext> known = new AtomicReference<>(CausalContext.EMPTY);
        private volatile CausalContext ofPoolThread = CausalContext.EMPTY;

        /** Adds to the request's context, and returns all of it. */
        CausalContext merge(CausalContext learned) {
            return known.accumulateAndGet(learned, CausalContext::merge);
        }

        /** The {@code Callable} may begin before the dispatch has ended. */
        @Override
        public <T> void beforeConcurrentHandling(NativeWebRequest request, Callable<T> task) {
            merge(CausalContextHolder.current());
        }

        @Override
        public <T> void preProcess(NativeWebRequest request, Callable<T> task) {
            ofPoolThread = CausalContextHolder.current();
            CausalContextHolder.replace(known.get());
        }

        @Override
        public <T> void postProcess(NativeWebRequest request, Callable<T> task, @Nullable Object result) {
            merge(CausalContextHolder.current());
            CausalContextHolder.replace(ofPoolThread);
        }
    }
}

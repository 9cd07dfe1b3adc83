package dev.synod.spring.fence;

import dev.synod.spring.internal.call.NameTemplate;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Compares the fencing tokens of a request with the guard rows before the request is handled. Answers 412 if a token is
 * stale, also if the handler finds that out later, and 400 if the header is invalid. A larger token than the known one
 * is stored as the new largest, so only let callers through that may hold the lock.
 *
 * <p>A newer holder's request may overtake a slow one. So {@link #TRANSACTIONS} checks the tokens again before each
 * commit of the request. In a thread that Spring MVC does not know, call {@link #guard} in the transaction.
 */
public final class FenceFilter extends OncePerRequestFilter {

    /** Header with {@code name=token}, such as {@code payout-7=42}. Several are separated by commas. */
    public static final String HEADER = "Synod-Fence";

    /** The listener for transaction managers that checks a request's commits. Spring Boot's get it with the filter. */
    public static final TransactionExecutionListener TRANSACTIONS = new TransactionExecutionListener() {
        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && TransactionSynchronizationManager.isSynchronizationActive()) {
                ofCurrentRequest()
                        .filter(check -> check.guard().hasTransaction())
                        .ifPresent(TransactionSynchronizationManager::registerSynchronization);
            }
        }
    };

    private static final Pattern TOKEN = Pattern.compile("[1-9][0-9]{0,17}");

    /** The request's attribute with the check of its tokens. */
    private static final String CHECK = FenceFilter.class.getName() + ".CHECK";

    private final Supplier<FenceGuard> guard;

    public FenceFilter(Supplier<FenceGuard> guard) {
        this.guard = guard;
    }

    /**
     * Lets the current transaction commit only if the request's tokens are still current then, as
     * {@link FenceGuard#guard} does. Does nothing for a request without the header.
     *
     * @throws StaleFencingTokenException if a token is stale; also thrown by the commit
     * @throws IllegalStateException if the request has tokens, but no transaction, or has not passed this filter
     */
    public static void guard(HttpServletRequest request) {
        if (request.getAttribute(CHECK) instanceof Check check) {
            check.run();
        } else if (request.getHeader(HEADER) != null) {
            throw new IllegalStateException("no FenceFilter has seen this request: set synod.client.fence.filter=true,"
                    + " and leave synod.client.enabled true");
        }
    }

    private static Optional<Check> ofCurrentRequest() {
        try {
            return Optional.ofNullable(RequestContextHolder.getRequestAttributes())
                    .map(request -> (Check) request.getAttribute(CHECK, RequestAttributes.SCOPE_REQUEST));
        } catch (IllegalStateException requestIsOver) {
            return Optional.empty(); // a task has taken the attributes along
        }
    }

    /** The failure of an asynchronous handler comes with a second dispatch. */
    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        var tokens = new TreeMap<String, Long>();
        var said = Collections.list(request.getHeaders(HEADER));
        if (!said.stream().allMatch(line -> read(line, tokens))) {
            refuse(response, HttpServletResponse.SC_BAD_REQUEST, "invalid-request", "the header " + HEADER
                    + " is invalid: write name=token, with a whole number from 1, and commas between several");
            return;
        }
        try {
            if (!isAsyncDispatch(request)) {
                tokens.forEach(guard.get()::raise);
            }
            request.setAttribute(CHECK, new Check(guard.get(), tokens));
            chain.doFilter(request, response);
        } catch (StaleFencingTokenException stale) {
            refuse(response, stale);
        } catch (ServletException wrapped) {
            var stale = stale(wrapped);
            if (stale == null || response.isCommitted()) {
                throw wrapped;
            }
            refuse(response, stale);
        }
    }

    private static boolean read(String line, Map<String, Long> tokens) {
        for (var part : line.split(",", -1)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                return false;
            }
            var name = part.substring(0, equals).strip();
            var token = part.substring(equals + 1).strip();
            if (!NameTemplate.isName(name) || !TOKEN.matcher(token).matches()) {
                return false;
            }
            tokens.merge(name, Long.valueOf(token), Math::min);
        }
        return true;
    }

    private static @Nullable StaleFencingTokenException stale(Throwable failure) {
        for (var cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof StaleFencingTokenException stale) {
                return stale;
            }
        }
        return null;
    }

    private static void refuse(HttpServletResponse response, StaleFencingTokenException stale) throws IOException {
        var current = stale.currentFencingToken();
        response.reset();
        refuse(response, HttpServletResponse.SC_PRECONDITION_FAILED, "stale-fencing-token", "the fencing token "
                + stale.fencingToken() + " of " + stale.name() + " is stale"
                + (current.isPresent() ? ": the current one is " + current.getAsLong() : ""));
    }

    /** Writes a problem as in RFC 9457. The detail contains only names and numbers, so it needs no escaping in JSON. */
    private static void refuse(HttpServletResponse response, int status, String code, String detail)
            throws IOException {
        response.setStatus(status);
        response.setContentType("application/problem+json");
        response.setCharacterEncoding("UTF-8");
        response.getWriter()
                .write("{\"type\":\"urn:synod:error:%s\",\"title\":\"%s\",\"status\":%d,\"detail\":\"%s\"}"
                        .formatted(code, code.replace('-', ' '), status, detail));
    }

    /** The tokens of one request. */
    private record Check(FenceGuard guard, Map<String, Long> tokens) implements TransactionSynchronization {

        void run() {
            tokens.forEach(guard::guard);
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            if (!readOnly) {
                run();
            }
        }
    }
}

package dev.synod.spring.internal.transaction;

import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Marks the requests of Spring MVC that have taken a lock. Spring's web classes need not be on the class path. */
public final class LockingRequest {

    private static final boolean HAS_WEB = ClassUtils.isPresent(
            "org.springframework.web.context.request.RequestContextHolder", LockingRequest.class.getClassLoader());

    private static final String MARK = LockingRequest.class.getName();

    private LockingRequest() {}

    /** Marks the current thread's request, if it has one. */
    static void note() {
        var request = HAS_WEB ? RequestContextHolder.getRequestAttributes() : null;
        if (request != null) {
            try {
                request.setAttribute(MARK, true, RequestAttributes.SCOPE_REQUEST);
            } catch (IllegalStateException completed) {
                // The thread has inherited a request, and works on after its end.
            }
        }
    }

    /** Whether the request that the current thread answers has taken a lock. */
    public static boolean isCurrent() {
        var request = HAS_WEB ? RequestContextHolder.getRequestAttributes() : null;
        return request != null && request.getAttribute(MARK, RequestAttributes.SCOPE_REQUEST) != null;
    }
}

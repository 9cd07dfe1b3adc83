package dev.synod.spring.boot;

import dev.synod.client.LeaseLostException;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;
import dev.synod.spring.NotLeaderException;
import dev.synod.spring.fence.StaleFencingTokenException;
import dev.synod.spring.internal.call.CallOrigin;
import dev.synod.spring.internal.transaction.LockingRequest;
import jakarta.persistence.OptimisticLockException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.WebFilter;

/** Configures the answers to web requests that Synod has not let run or commit, and checks the web settings. */
@AutoConfiguration(after = {SynodAutoConfiguration.class, SynodFenceAutoConfiguration.class})
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnWebApplication
@Conditional(OnSynodEnabled.class)
public final class SynodWebAutoConfiguration {

    @Bean
    LockExceptionHandler synodLockExceptionHandler() {
        return new LockExceptionHandler();
    }

    /** Otherwise the application would accept stale tokens, and nobody would notice. */
    @Bean
    @Lazy(false)
    @ConditionalOnBooleanProperty("synod.client.fence.filter")
    @ConditionalOnMissingBean(type = "dev.synod.spring.fence.FenceFilter")
    SmartInitializingSingleton synodFenceFilterCheck() {
        return () -> {
            throw new InvalidSettingException(
                    "synod.client.fence.filter is true, but that filter needs servlets and JDBC",
                    "Use Spring MVC and a DataSource. With WebFlux or R2DBC, remove the setting and compare the token"
                            + " yourself.");
        };
    }

    /** Tells methods that return a publisher that they work for a request, whichever thread calls them. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class WebFlux {

        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        WebFilter synodRequestMarker() {
            return (exchange, chain) ->
                    chain.filter(exchange).contextWrite(context -> context.put(CallOrigin.REQUEST_OR_MESSAGE, true));
        }
    }

    /**
     * Answers 409 or 503, with servlets and with WebFlux. Handlers of the application come first, since Spring keeps
     * the order in which handlers without an order were defined.
     */
    @RestControllerAdvice
    static class LockExceptionHandler {

        /** Does not show the name of the lock, which may contain keys that the caller must not know. */
        @ExceptionHandler
        ProblemDetail notFree(LockUnavailableException refused) {
            return ProblemDetail.forStatusAndDetail(
                    HttpStatus.CONFLICT, "Another request or job works on the same now. Try again later.");
        }

        @ExceptionHandler(LeaseLostException.class)
        ProblemDetail lost() {
            return takenOver();
        }

        @ExceptionHandler({NotLeaderException.class, SynodException.Unavailable.class})
        ResponseEntity<ProblemDetail> notNow() {
            return unavailable("This instance cannot do that now. Try again later.");
        }

        @ExceptionHandler(SynodException.UnknownOutcome.class)
        ResponseEntity<ProblemDetail> unknown() {
            return unavailable("This instance could not finish the request. A part of it may have had an effect.");
        }

        private static ResponseEntity<ProblemDetail> unavailable(String detail) {
            return ResponseEntity.of(ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, detail))
                    .header(HttpHeaders.RETRY_AFTER, "1")
                    .build();
        }
    }

    /** Apart from the other handlers, since its exception needs spring-tx. */
    @RestControllerAdvice
    @ConditionalOnClass(name = "org.springframework.dao.DataAccessException")
    static class StaleTokenHandler {

        @ExceptionHandler(StaleFencingTokenException.class)
        ProblemDetail stale() {
            return takenOver();
        }
    }

    /** A request that has waited for a lock often has an entity with an old version. Other requests are left alone. */
    @RestControllerAdvice
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(
            name = {"jakarta.persistence.OptimisticLockException", "org.springframework.dao.DataAccessException"})
    static class OldVersionHandler {

        /** Spring also calls it if the conflict is only the cause. It goes on if it gets its exception back. */
        @ExceptionHandler({OptimisticLockingFailureException.class, OptimisticLockException.class})
        ProblemDetail changed(Exception thrown) throws Exception {
            boolean isConflict =
                    thrown instanceof OptimisticLockingFailureException || thrown instanceof OptimisticLockException;
            if (!isConflict || !LockingRequest.isCurrent()) {
                throw thrown;
            }
            return ProblemDetail.forStatusAndDetail(
                    HttpStatus.CONFLICT, "Another request or job has changed the same meanwhile. Try again.");
        }
    }

    private static ProblemDetail takenOver() {
        return ProblemDetail.forStatusAndDetail(
                HttpStatus.CONFLICT, "Another request or job has taken over this work. Try again later.");
    }
}

package dev.synod.spring.boot;

import dev.synod.client.LockUnavailableException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Configures the answer to a web request that needs a lock which is not free, and checks the web settings. */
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

    /**
     * Answers 409, with servlets and with WebFlux. Handlers of the application come first, since Spring keeps the order
     * in which handlers without an order were defined.
     */
    @RestControllerAdvice
    static class LockExceptionHandler {

        /** Does not show the name of the lock, which may contain keys that the caller must not know. */
        @ExceptionHandler
        ProblemDetail notFree(LockUnavailableException refused) {
            return ProblemDetail.forStatusAndDetail(
                    HttpStatus.CONFLICT, "Another request or job works on the same now. Try again later.");
        }
    }
}

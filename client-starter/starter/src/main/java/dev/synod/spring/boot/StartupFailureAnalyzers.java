package dev.synod.spring.boot;

import dev.synod.spring.aop.MisusedAnnotationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/** Explain why an application does not start because of Synod, and what to change. */
final class StartupFailureAnalyzers {

    private StartupFailureAnalyzers() {}

    /** For annotations that cannot work as written. */
    static final class OfAnnotations extends AbstractFailureAnalyzer<MisusedAnnotationException> {

        @Override
        protected FailureAnalysis analyze(Throwable root, MisusedAnnotationException cause) {
            return new FailureAnalysis(cause.problem(), cause.remedy(), cause);
        }
    }

    /** For a missing coordinator. */
    static final class OfCoordinators extends AbstractFailureAnalyzer<NoCoordinatorException> {

        @Override
        protected FailureAnalysis analyze(Throwable root, NoCoordinatorException cause) {
            var remedy = cause.asked().isEmpty()
                    ? "Start the database, which is this application's coordinator."
                    : "Start a coordinator at " + cause.asked() + ", or set synod.client.endpoints to its address.";
            return new FailureAnalysis(
                    cause.getMessage() + ".",
                    remedy + " With synod.client.start=wait or lazy, the application starts without a coordinator, but"
                            + " has no leads and locks until one answers.",
                    cause);
        }
    }

    /** For invalid settings. It comes before Spring Boot's analyzer of failed bindings, which drops the remedy. */
    @Order(0)
    static final class OfSettings extends AbstractFailureAnalyzer<InvalidSettingException> {

        @Override
        protected FailureAnalysis analyze(Throwable root, InvalidSettingException cause) {
            return new FailureAnalysis(cause.getMessage() + ".", cause.remedy(), cause);
        }
    }
}

package dev.synod.test;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Provides each test with a {@link SynodControl} and an empty causal context. With an application, it is the
 * application's, restored to its initial state. Without one, it is new, and JUnit closes it after the test.
 */
final class SynodExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {

    /** What the cluster in the test's JVM is compiled for. */
    private static final int JAVA = 21;

    private static final Namespace OURS = Namespace.create(SynodExtension.class);

    /** JUnit creates the extension before anything loads a class of the cluster. */
    SynodExtension() {
        requireJava(Runtime.version().feature());
    }

    /** @throws IllegalStateException if the cluster does not run on this version of Java */
    static void requireJava(int version) {
        if (version < JAVA) {
            throw new IllegalStateException("synod-spring-boot-starter-test needs Java " + JAVA
                    + " or later, but the tests run on Java " + version + ". Run them on a newer JDK: the application"
                    + " itself may still be compiled for Java 17.");
        }
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        CausalContextHolder.replace(CausalContext.EMPTY);
        applications(test).ifPresent(control -> {
            control.restore();
            // Kept for afterEach: if Spring has closed the context by then, asking for it would start a new one.
            test.getStore(OURS).put(DatabaseFaults.class, control.faults());
        });
    }

    /** Repairs the databases. Spring may use them before {@link #beforeEach}, for the next test's {@code @Sql}. */
    @Override
    public void afterEach(ExtensionContext test) {
        var faults = test.getStore(OURS).get(DatabaseFaults.class, DatabaseFaults.class);
        if (faults != null) {
            faults.befall(DatabaseFaults.Fault.NONE);
        }
    }

    /** Lets a constructor of the test class get the same cluster as the test method. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == SynodControl.class
                && !(isSpring(test) && isSprings(parameter, test));
    }

    /** Whether Spring's own extension resolves the parameter: JUnit allows only one resolver. */
    private static boolean isSprings(ParameterContext parameter, ExtensionContext test) {
        return new SpringExtension().supportsParameter(parameter, test);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
        return applications(test).orElseGet(() -> own(test.getStore(OURS)));
    }

    /** Not by the store's {@code computeIfAbsent}, which JUnit 5 lacks. */
    private static SynodControl own(ExtensionContext.Store store) {
        var own = store.get(OwnCluster.class, OwnCluster.class);
        if (own == null) {
            own = new OwnCluster(SynodControl.begin());
            store.put(OwnCluster.class, own);
        }
        return own.control();
    }

    /** JUnit 5.12 closes only a {@code CloseableResource}. */
    @SuppressWarnings("deprecation")
    private record OwnCluster(SynodControl control) implements AutoCloseable, ExtensionContext.Store.CloseableResource {

        @Override
        public void close() {
            control.close();
        }
    }

    private static Optional<SynodControl> applications(ExtensionContext test) {
        return isSpring(test)
                ? Optional.of(SpringExtension.getApplicationContext(test).getBean(SynodControl.class))
                : Optional.empty();
    }

    /** A nested class has the extensions of the classes around it, also if it has some of its own. */
    private static boolean isSpring(ExtensionContext test) {
        var search = MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
                .withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass);
        return test.getTestClass().stream()
                .flatMap(type -> search.from(type).stream(ExtendWith.class))
                .flatMap(extended -> Stream.of(extended.synthesize().value()))
                .anyMatch(SpringExtension.class::isAssignableFrom);
    }
}

package dev.synod.spring.internal.testcontext;

import java.util.List;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.TestExecutionListeners.MergeMode;

/** Marks each context that Spring's TestContext framework loads, and follows which of them the tests use. */
final class TestHooks implements ContextCustomizerFactory, TestExecutionListener, Ordered {

    /** After Spring has replaced a dirty context, and before {@code @Sql} or a transaction uses it. */
    private static final int ORDER = 2_100;

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        var own = TestContextAnnotationUtils.findMergedAnnotation(test, TestExecutionListeners.class);
        if (own != null && own.mergeMode() == MergeMode.REPLACE_DEFAULTS) {
            CachedContexts.OF_JVM.pauseNoMore();
        }
        return new Marking();
    }

    /** All are equal, so Spring shares contexts between the same tests as without it. */
    private record Marking() implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            TestedContext.mark(context, CachedContexts.OF_JVM);
        }
    }

    @Override
    public int getOrder() {
        return ORDER;
    }

    @Override
    public void beforeTestClass(TestContext test) {
        beforeTestMethod(test);
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        Optional.of(test)
                .filter(TestContext::hasApplicationContext)
                .flatMap(loaded -> TestedContext.of(loaded.getApplicationContext()))
                .ifPresent(context -> CachedContexts.OF_JVM.enter(test.getTestClass(), context));
    }

    @Override
    public void afterTestClass(TestContext test) {
        CachedContexts.OF_JVM.leave(test.getTestClass());
    }
}

package dev.synod.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.DistributedLock;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;

/** Does the quick look at a class find each annotation that Spring's search would? */
class BeanMethodsTest {

    interface Locking {
        @DistributedLock("ledger")
        void post();
    }

    interface Extending extends Locking {}

    static class Implementing implements Extending {
        @Override
        public void post() {}
    }

    static class Inheriting extends Implementing {}

    @Retention(RetentionPolicy.RUNTIME)
    @DistributedLock("ledger")
    @interface InLedger {}

    @Retention(RetentionPolicy.RUNTIME)
    @InLedger
    @interface Posting {}

    static class Composed {
        @Posting
        public void post() {}
    }

    static class Plain {
        @Deprecated
        public void post() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Locking.class, Implementing.class, Inheriting.class, Composed.class})
    void anAnnotationOfAnySupertypeCountsAndSoDoesAComposedOne(Class<?> type) {
        assertThat(AopUtils.canApply(BeanMethods.with(DistributedLock.class), type)).isTrue();
        assertThat(BeanMethods.select(type, method -> method.getName().equals("post") ? true : null)).hasSize(1);
    }

    @Test
    void aClassWithoutOneIsNotSearched() {
        assertThat(BeanMethods.with(DistributedLock.class).getClassFilter().matches(Plain.class)).isFalse();
        assertThat(BeanMethods.select(Plain.class, method -> true)).isEmpty();
    }
}

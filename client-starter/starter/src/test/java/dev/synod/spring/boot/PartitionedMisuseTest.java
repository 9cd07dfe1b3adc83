package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.synod.client.PartitionListener;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.PartitionKeys;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Does a {@code @Partitioned} that could not work stop the start, with the remedy? */
class PartitionedMisuseTest {

    @ParameterizedTest
    @MethodSource("misused")
    void isSaidAtTheStart(Class<?> bean, String remedy) {
        MisuseTest.runner().withBean(bean).run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining(MisusedAnnotationException.class.getName())
                .hasStackTraceContaining(remedy));
    }

    static Stream<Arguments> misused() {
        return Stream.of(
                arguments(KeyAsParameter.class, "get the key from CurrentLease.partition().key()"),
                arguments(AlsoLeads.class, "Remove one of the two annotations"),
                arguments(OneRow.class, "Write @Fenced without a name"),
                arguments(Nameless.class, "Name the group of keys"),
                arguments(Reserved.class, "must not begin with 'synod.' or contain ':partitions'"),
                arguments(Keyless.class, "Set keys, count or keysFrom in one of them"),
                arguments(TwoSources.class, "Keep one of them"),
                arguments(Disagrees.class, "Give the keys in one annotation"),
                arguments(UnknownSetting.class, "define the setting"),
                arguments(KeysByExpression.class, "name its class in keysFrom"),
                arguments(NegativeCount.class, "which is not from 1 to"),
                arguments(AbsentBean.class, "there is no single bean of that type"),
                arguments(Deaf.class, "Implement PartitionListener"),
                arguments(CallsItself.class, "bypass the Spring proxy"));
    }

    @EnableScheduling
    static class KeyAsParameter {
        @Partitioned(name = "tenants", count = 2)
        @Scheduled(fixedDelay = 1_000)
        public void run(String tenant) {}
    }

    static class AlsoLeads {
        @Partitioned(name = "tenants", count = 2)
        @LeaderOnly("reports")
        public void run() {}
    }

    static class OneRow {
        @Partitioned(name = "tenants", count = 2)
        @Fenced("imports")
        public void run() {}
    }

    static class Nameless {
        @Partitioned(count = 2)
        public void run() {}
    }

    static class Reserved {
        @Partitioned(name = "tenants:partitions", count = 2)
        public void run() {}
    }

    @Partitioned("tenants")
    static class Keyless implements PartitionListener {}

    static class TwoSources {
        @Partitioned(name = "tenants", count = 2, keys = "a")
        public void run() {}
    }

    static class Disagrees {
        @Partitioned(name = "tenants", count = 2)
        public void run() {}

        @Partitioned(name = "tenants", count = 3)
        public void other() {}
    }

    static class UnknownSetting {
        @Partitioned(name = "tenants", keys = "${shop.tenants}")
        public void run() {}
    }

    static class KeysByExpression {
        @Partitioned(name = "tenants", keys = "#{@tenants.all()}")
        public void run() {}
    }

    static class NegativeCount {
        @Partitioned(name = "tenants", count = -1)
        public void run() {}
    }

    static class AbsentBean {
        interface Tenants extends PartitionKeys {}

        @Partitioned(name = "tenants", keysFrom = Tenants.class)
        public void run() {}
    }

    @Partitioned(name = "tenants", count = 2)
    static class Deaf {}

    static class CallsItself {
        @Partitioned(name = "tenants", count = 2)
        public void run() {}

        public void all() {
            run();
        }
    }
}

package dev.synod.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.Pointcuts;
import org.springframework.scheduling.annotation.Scheduled;

/** Must the transactions of all jobs commit, and those of no other method? */
class JobCommitAdvisorTest {

    @Test
    void aJobIsOncePerClusterOrIsScheduledUnderALeadOrAKey() {
        var jobs = JobCommitAdvisor.create().getPointcut();

        assertThat(Stream.of(Work.class.getMethods()).filter(method -> Pointcuts.matches(jobs, method, Work.class)))
                .extracting(Method::getName)
                .containsExactlyInAnyOrder("once", "led", "ledTwice", "partitioned");
    }

    interface Work {

        @OncePerCluster
        void once();

        @Scheduled(fixedDelay = 1)
        @LeaderOnly("books")
        void led();

        @Scheduled(fixedDelay = 1)
        @Scheduled(fixedDelay = 2)
        @LeaderOnly("books")
        void ledTwice();

        @Scheduled(fixedDelay = 1)
        @Partitioned("tenants")
        void partitioned();

        @LeaderOnly("books")
        void service();

        @Scheduled(fixedDelay = 1)
        void everywhere();
    }
}

package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.Locks;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.StaleFencingTokenException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Does a running application remove old guard rows, and still tell stale holders from live ones? */
@SynodTest
@SpringBootTest(
        classes = OldGuardRowsTest.Application.class,
        properties = {"spring.datasource.generate-unique-name=true", "synod.client.ttl=10m"})
@Timeout(60)
class OldGuardRowsTest {

    @Autowired
    private Orders orders;

    @Autowired
    private FenceGuard guard;

    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private SynodControl synod;

    @Test
    void theRowsOfReleasedLocksGoAndTheirTokensStayStale() {
        long stale = orders.pay(1);
        orders.pay(1);
        orders.pay(2);

        sweep();

        assertThat(rows("order-%")).isEmpty();
        assertThatThrownBy(() -> guard.raise("order-1", stale)).isInstanceOf(StaleFencingTokenException.class);
        assertThat(orders.pay(1)).isGreaterThan(stale);
    }

    @Test
    void aLeaderBelowTheFloorKeepsItsRowsAndCreatesNewOnes() {
        long term = orders.report("north");
        synod.advance(Duration.ofHours(1));
        orders.pay(3);

        sweep();

        assertThat(rows("report-%")).containsExactly("report-north");
        assertThat(jdbc.queryForObject("select token from synod_fence where name = '#floor'", Long.class))
                .isGreaterThan(term);
        assertThat(orders.report("south")).isEqualTo(term);
    }

    @Test
    void theOldTokensOfOtherHoldersPassWhileTheyAreLive(@Autowired Locks locks) {
        var lock = synod.otherTakesLock("theirs");
        var lead = synod.otherLeads("their-lead");
        try (var own = locks.acquire("own", Duration.ZERO)) {
            orders.pay(4);
            sweep();

            guard.raise("theirs", lock.fencingToken());
            guard.raise("their-lead", lead.fencingToken());
            guard.raise("their-other-name", own.fencingToken());
        }

        assertThat(rows("their%")).hasSize(3);
    }

    @Test
    void belowLevel13AllRowsStay(@Autowired Level level) {
        orders.pay(12);

        level.isTooLow = true;
        sweep();
        level.isTooLow = false;

        assertThat(rows("order-12")).hasSize(1);
    }

    private void sweep() {
        jdbc.update("update synod_fence set raised_at = raised_at - interval '2' day");
        synod.advance(Duration.ofHours(1));
    }

    private List<String> rows(String names) {
        return jdbc.query("select name from synod_fence where name like ?", (row, number) -> row.getString(1), names);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Orders.class, Level.class})
    static class Application {}

    /** Answers as a cluster at level 12 does, if told so. */
    static class Level implements BeanPostProcessor {

        volatile boolean isTooLow;

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof SynodClient)) {
                return bean;
            }
            var proxy = new ProxyFactory(bean);
            proxy.setInterfaces(SynodClient.class);
            proxy.addAdvice((MethodInterceptor) request -> {
                if (isTooLow && request.getMethod().getName().equals("reportKeys")) {
                    var type = ProblemType.NOT_UPGRADED;
                    throw new SynodException.Refused(type, Problem.of(type, "The level is too low.", Map.of()));
                }
                return request.proceed();
            });
            return proxy.getProxy();
        }
    }

    static class Orders {

        @DistributedLock("order-#{#id}")
        @Transactional
        @Fenced
        public long pay(int id) {
            return CurrentLease.fencingToken();
        }

        @LeaderOnly("reports")
        @Transactional
        @Fenced("report-#{#region}")
        public Long report(String region) {
            return CurrentLease.fencingToken();
        }
    }
}

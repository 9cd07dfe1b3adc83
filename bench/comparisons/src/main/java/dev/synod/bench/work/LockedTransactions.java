package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Work;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.redisson.Redisson;
import org.redisson.config.Config;
import org.springframework.context.ApplicationContext;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** A transaction under the lock of its account. All libraries have their default settings. */
public final class LockedTransactions {

    private final Applications applications;

    /** The methods that take their lock themselves. */
    static class Locking {

        private final JdbcTemplate jdbc;

        Locking(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @DistributedLock("account:#{#account}")
        @Transactional
        public void locked(int account) {
            Balances.add(jdbc, account);
        }

        @DistributedLock("account:#{#account}")
        @Transactional
        @Fenced
        public void fenced(int account) {
            Balances.add(jdbc, account);
        }

        @Transactional
        public void advisory(int account) {
            jdbc.query("select pg_advisory_xact_lock(hashtextextended(?, 0))", row -> {}, "account:" + account);
            Balances.add(jdbc, account);
        }
    }

    public LockedTransactions(Applications applications) {
        this.applications = applications;
    }

    public Contender synod(Deployment deployment) {
        return new Contender(Contender.SYNOD, deployment.of("@DistributedLock"),
                () -> calling(applications.withSynod(Locking.class, deployment), Locking::locked));
    }

    public Contender fenced(Deployment deployment) {
        return new Contender(Contender.SYNOD, deployment.of("@DistributedLock and @Fenced"),
                () -> calling(applications.withSynod(Locking.class, deployment), Locking::fenced));
    }

    public Contender noLock() {
        return new Contender("no lock", "", () -> {
            var balances = plain().getBean(Balances.class);
            return Work.updating(balances::total, (thread, account) -> balances.deposit(account));
        });
    }

    public Contender advisoryLock() {
        return new Contender("pg_advisory_xact_lock", "", () -> calling(plain(), Locking::advisory));
    }

    /** ShedLock cannot wait for a lock, so its calls fail if threads share a key. */
    public Contender shedLock() {
        return new Contender("ShedLock", "", () -> {
            var balances = plain().getBean(Balances.class);
            var provider = new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                    .withJdbcTemplate(plain().getBean(JdbcTemplate.class))
                    .usingDbTime()
                    .build());
            return Work.updating(balances::total, (thread, account) -> {
                var name = "account:" + account;
                var lock = provider
                        .lock(new LockConfiguration(Instant.now(), name, Duration.ofSeconds(10), Duration.ZERO))
                        .orElseThrow();
                try {
                    balances.deposit(account);
                } finally {
                    lock.unlock();
                }
            });
        });
    }

    public Contender lockRegistry() {
        return new Contender("JdbcLockRegistry", "", () -> {
            var repository = new DefaultLockRepository(plain().getBean(DataSource.class));
            repository.setApplicationContext(plain());
            repository.afterPropertiesSet();
            repository.afterSingletonsInstantiated();
            return under(new JdbcLockRegistry(repository)::obtain);
        });
    }

    public Contender redisson() {
        return new Contender("Redisson", "RLock", () -> {
            var config = new Config();
            config.useSingleServer().setAddress(applications.servers().redis());
            var client = Redisson.create(config);
            applications.servers().site().keep(client::shutdown);
            return under(client::getLock);
        });
    }

    private ApplicationContext plain() {
        return applications.withoutSynod(Locking.class);
    }

    private static Work calling(ApplicationContext application, BiConsumer<Locking, Integer> method) {
        var bean = application.getBean(Locking.class);
        return Work.updating(
                application.getBean(Balances.class)::total, (thread, account) -> method.accept(bean, account));
    }

    private Work under(Function<String, Lock> locks) {
        var balances = plain().getBean(Balances.class);
        return Work.updating(balances::total, (thread, account) -> {
            var lock = locks.apply("account:" + account);
            if (!lock.tryLock(1, TimeUnit.MINUTES)) {
                throw new TimeoutException("account:" + account);
            }
            try {
                balances.deposit(account);
            } finally {
                lock.unlock();
            }
        });
    }
}

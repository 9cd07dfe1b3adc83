package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Work;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** A transaction that also publishes events. A listener inserts a row for each, and a turn lasts until it has all. */
public final class EventTransactions {

    private final Applications applications;

    /** An event of about 70 bytes. */
    public record Deposited(int account, int line, String reference) {}

    /** Counts what a listener still has to get. */
    static class Receiver {

        private final JdbcTemplate jdbc;
        private final AtomicInteger expected = new AtomicInteger();
        private final Semaphore received = new Semaphore(0);

        Receiver(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        public void expect(int events) {
            expected.addAndGet(events);
        }

        public void receive(Deposited event) {
            jdbc.update("insert into delivery (account) values (?)", event.account());
            received.release();
        }

        public void awaitAll() {
            try {
                if (!received.tryAcquire(expected.getAndSet(0), 2, TimeUnit.MINUTES)) {
                    throw new IllegalStateException("a listener has not got all events");
                }
            } catch (InterruptedException stopped) {
                throw new IllegalStateException(stopped);
            }
        }
    }

    static class WithSynod extends Receiver {

        WithSynod(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @CausalEvent(topic = "${spring.application.name}.unread", type = "Deposited", key = "#{#result.account}")
        public Deposited toNobody(Deposited event) {
            return event;
        }

        @CausalEvent(topic = "${spring.application.name}.deposits", type = "Deposited", key = "#{#result.account}")
        public Deposited toListener(Deposited event) {
            return event;
        }

        @CausalListener(topic = "${spring.application.name}.deposits", name = "${spring.application.name}.listener")
        @Transactional
        public void on(Deposited event) {
            receive(event);
        }
    }

    static class WithModulith extends Receiver {

        WithModulith(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @ApplicationModuleListener
        public void on(Deposited event) {
            receive(event);
        }
    }

    public EventTransactions(Applications applications) {
        this.applications = applications;
    }

    /** Nobody listens. */
    public Contender synod(Deployment deployment, int events) {
        return new Contender(Contender.SYNOD, deployment.of(events + " × @CausalEvent"), () -> {
            var application = withCursor(deployment, "cluster");
            return publishing(application, events, application.getBean(WithSynod.class)::toNobody);
        });
    }

    /** The cursor is a value of {@code synod.client.listener.cursor}. */
    public Contender synodListener(Deployment deployment, int events, String cursor) {
        return new Contender(Contender.SYNOD, deployment.of(events + " × @CausalListener, cursor=" + cursor), () -> {
            var application = withCursor(deployment, cursor);
            return delivering(application, events, application.getBean(WithSynod.class)::toListener);
        });
    }

    /** Only writes the rows; nobody reads them. */
    public Contender plainOutbox(int events) {
        return new Contender("plain outbox", events + " × insert", () -> {
            var application = applications.withoutSynod(WithModulith.class);
            var jdbc = application.getBean(JdbcTemplate.class);
            var json = application.getBean(JsonMapper.class);
            return publishing(application, events,
                    event -> jdbc.update("insert into outbox (data) values (?)", json.writeValueAsString(event)));
        });
    }

    public Contender modulith(int events) {
        return new Contender("Spring Modulith", events + " × listener", () -> {
            var application = applications.withoutSynod(WithModulith.class);
            return delivering(application, events, application::publishEvent);
        });
    }

    private ApplicationContext withCursor(Deployment deployment, String cursor) {
        return applications.withSynod(WithSynod.class, deployment, "synod.client.listener.cursor=" + cursor);
    }

    private static Work delivering(ApplicationContext application, int events, Consumer<Deposited> publisher) {
        var receiver = application.getBean(Receiver.class);
        var work = publishing(application, events, publisher);
        Work.Call call = (thread, account) -> {
            work.call().run(thread, account);
            receiver.expect(events);
        };
        return new Work(call, work.updates(), receiver::awaitAll);
    }

    private static Work publishing(ApplicationContext application, int events, Consumer<Deposited> publisher) {
        var balances = application.getBean(Balances.class);
        return Work.updating(balances::total, (thread, account) -> balances.deposit(account, () -> {
            for (int line = 0; line < events; line++) {
                publisher.accept(new Deposited(account, line, "transfer/" + account + "/" + line));
            }
        }));
    }
}

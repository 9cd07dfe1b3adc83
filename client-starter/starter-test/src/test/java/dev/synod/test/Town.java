package dev.synod.test;

import dev.synod.api.OpenSessionRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.embedded.VirtualTimers;
import dev.synod.spring.CausalListener;
import dev.synod.spring.CausalListener.WhenTrimmed;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.wiring.ClientExecutors;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Several processes of one application with a listener, their cluster, their database, and one time for all. */
final class Town implements AutoCloseable {

    static final String TOPIC = "orders";
    static final String DATABASE = "synod.client.listener.cursor=database";
    static final String CLUSTER = "synod.client.listener.cursor=cluster";

    private static final Duration TTL = Duration.ofSeconds(10);

    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);
    private final EmbeddedSynodClient publisher = cluster.connect();
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final JdbcTemplate books = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));
    private final List<Instance> processes = new ArrayList<>();
    private final List<String> settings;

    /** With these settings of the processes; the thread has heard of nothing. */
    Town(String... settings) {
        this.settings = List.of(settings);
        CausalContextHolder.replace(CausalContext.EMPTY);
        books.execute("create table booking (number bigint auto_increment, sequence bigint, process varchar(20))");
    }

    record Order(String id, long amount) {}

    /** What has an event written down, in the transaction of its cursor where there is one. */
    static class Ledger {

        private final JdbcTemplate jdbc;
        private final Instance instance;

        Ledger(JdbcTemplate jdbc, Instance instance) {
            this.jdbc = jdbc;
            this.instance = instance;
        }

        @CausalListener(topic = TOPIC, name = "ledger", whenTrimmed = WhenTrimmed.SKIP)
        public void book(Event event, @Nullable Order order) {
            instance.meanwhile.accept(event);
            jdbc.update("insert into booking (sequence, process) values (?, ?)", event.sequence(), instance.name);
        }

        @CausalListener(topic = TOPIC, name = "auditor")
        public void audit(Event event) {
            instance.audited.add(event.sequence());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** Calls the scheduled methods of a process in the time of all. */
    @EnableScheduling
    static class VirtualScheduling {

        @Bean
        TaskScheduler taskScheduler(Timers timers, Clock clock) {
            return new VirtualScheduler(timers, clock);
        }
    }

    /** One of the processes, from its start until it is closed. */
    final class Instance implements AutoCloseable {

        private final String name;
        private final EmbeddedSynodClient client = cluster.connect();
        private final DatabaseFaults faults = new DatabaseFaults();
        private final List<Long> audited = new CopyOnWriteArrayList<>();
        private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
        private volatile Consumer<Event> meanwhile = event -> {};
        private volatile boolean losesAnswer;
        private @Nullable ConfigurableApplicationContext context;

        private Instance(String name) {
            this.name = name;
        }

        private void start(Class<?> listening, String... more) {
            context = new SpringApplicationBuilder(Application.class)
                    .properties("spring.datasource.url=" + url, "synod.client.process=" + name)
                    .properties("synod.client.ttl=" + TTL, "spring.main.banner-mode=off")
                    .properties(settings.toArray(String[]::new))
                    .properties(more)
                    .initializers(fresh -> beans((GenericApplicationContext) fresh, listening))
                    .run();
            timers.settle();
        }

        private void beans(GenericApplicationContext fresh, Class<?> listening) {
            fresh.registerBean("listening", listening);
            fresh.registerBean(Instance.class, () -> this, definition -> definition.setDestroyMethodName(""));
            fresh.registerBean(SynodClient.class, this::connection);
            fresh.registerBean(Timers.class, () -> timers);
            fresh.registerBean(ClientExecutors.class, () -> ClientExecutors.of(timers.executor()));
            fresh.registerBean(SynodAutoConfiguration.CLOCK, Clock.class, timers::clock);
            fresh.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof DataSource real ? faults.before(real) : bean;
                }
            });
        }

        private SynodClient connection() {
            var proxy = new ProxyFactory(client);
            proxy.setInterfaces(SynodClient.class);
            proxy.addAdvice((MethodInterceptor) request -> {
                requests.add(request.getMethod().getName());
                var answer = request.proceed();
                if (losesAnswer && request.getMethod().getName().equals("publish")) {
                    cutOff();
                    throw new SynodException.UnknownOutcome("the connection was lost");
                }
                return answer;
            });
            return (SynodClient) proxy.getProxy();
        }

        /** The event is stored, and the process is cut off before it learns that. */
        void losesTheAnswerToItsNextEvent() {
            losesAnswer = true;
        }

        <T> T bean(Class<T> type) {
            return Objects.requireNonNull(context).getBean(type);
        }

        <T> T bean(String bean, Class<T> type) {
            return Objects.requireNonNull(context).getBean(bean, type);
        }

        /** Does something with each event before it is written down. */
        Instance meanwhile(Consumer<Event> does) {
            meanwhile = does;
            return this;
        }

        /** What the listener that misses nothing was given in this process. */
        List<Long> audited() {
            return audited;
        }

        /** Stops and starts in its JVM, as Spring has a test's context do. */
        void restart() {
            if (context != null) {
                context.stop();
                context.start();
            }
            timers.settle();
        }

        /** The names of the client's methods that it has called. */
        List<String> requests() {
            return requests;
        }

        /** Stops its context, in any thread. */
        void stop() {
            Objects.requireNonNull(context).stop();
        }

        void cutOff() {
            client.cutOff();
        }

        void reconnect() {
            client.reconnect();
        }

        DatabaseFaults faults() {
            return faults;
        }

        @Override
        public void close() {
            if (context != null) {
                context.close();
            }
            timers.settle();
        }
    }

    /** A process of the application, which has started when this returns. */
    Instance starts(String name) {
        return starts(name, event -> {});
    }

    Instance starts(String name, Consumer<Event> meanwhile) {
        var process = new Instance(name).meanwhile(meanwhile);
        processes.add(process);
        process.start(Ledger.class);
        return process;
    }

    /** One with this bean instead of the ledger, and with more settings. */
    Instance starts(String name, Class<?> listening, String... more) {
        var process = new Instance(name);
        processes.add(process);
        process.start(listening, more);
        return process;
    }

    /** Another's, who does not listen. */
    String session(String name) {
        return publisher.open(
                        new OpenSessionRequest(Optional.of(name), Optional.of("24h"), Optional.empty()),
                        "of-" + name)
                .id();
    }

    /** Of one session, and after all that this thread knows. */
    List<Event> publish(String session, int events) {
        return publish(session, events, "order");
    }

    List<Event> publish(String session, int events, String order) {
        var requests = Stream.generate(() -> new PublishRequest(
                        Optional.of(session),
                        Optional.of("order.placed"),
                        Optional.of("order"),
                        Map.of("id", order, "amount", 7),
                        Optional.empty()))
                .limit(events)
                .toList();
        var published = publisher.publish(TOPIC, requests, UUID.randomUUID().toString());
        timers.settle();
        return published;
    }

    Event publishOne(String type, Object data) {
        var request = new PublishRequest(
                Optional.of(session("shop")), Optional.of(type), Optional.empty(), data, Optional.empty());
        var published = publisher.publish(TOPIC, List.of(request), UUID.randomUUID().toString());
        timers.settle();
        return published.get(0);
    }

    /** As one who has read all of the topic after a sequence. */
    void hear(long after) {
        publisher.events(TOPIC, after, Duration.ZERO)
                .forEach(event -> CausalContextHolder.learn(event.stamp().context()));
    }

    /** The position of a listener as the cluster has it. */
    long cursor(String listener) {
        return shown(listener).sequence();
    }

    Cursor shown(String listener) {
        return publisher.cursor(TOPIC, listener).orElseThrow();
    }

    EmbeddedSynodClient operator() {
        return publisher;
    }

    void rewind(String listener, long sequence) {
        publisher.putCursor(TOPIC, listener, new CursorRequest(Optional.of(sequence)), true);
    }

    void deleteCursor(String listener) {
        publisher.deleteCursor(TOPIC, listener);
    }

    void deleteTopic() {
        publisher.deleteTopic(TOPIC);
    }

    /** Somebody moves a cursor by hand. */
    void moveCursor(String listener, long sequence) {
        publisher.moveCursor(TOPIC, listener, sequence);
    }

    /** Somebody changes the cursors in the database by hand. */
    void moveCursorsInDatabase(long sequence) {
        books.update("update synod_cursor set passed = ?", sequence);
    }

    /** The database loses all that came after this event, as in a failover to a replica that was behind. */
    void setDatabaseBack(long sequence) {
        moveCursorsInDatabase(sequence);
        books.update("delete from booking where sequence > ?", sequence);
    }

    void advance(Duration time) {
        timers.advance(time);
    }

    VirtualTimers timers() {
        return timers;
    }

    /** The sequences that were written down, in that order. */
    List<Long> booked() {
        return books.query("select sequence from booking order by number", (row, number) -> row.getLong(1));
    }

    /** Those of one process. */
    List<Long> bookedBy(String process) {
        return books.query(
                "select sequence from booking where process = ? order by number",
                (row, number) -> row.getLong(1),
                process);
    }

    @Override
    public void close() {
        processes.forEach(Instance::close);
        cluster.close();
    }
}

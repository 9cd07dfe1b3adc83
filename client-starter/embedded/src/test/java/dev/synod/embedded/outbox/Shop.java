package dev.synod.embedded.outbox;

import static java.util.Objects.requireNonNull;

import dev.synod.api.event.BatchRequest;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.observability.SynodOutboxObservationAutoConfiguration;
import dev.synod.spring.outbox.EventOutbox;
import dev.synod.spring.outbox.SynodOutboxAutoConfiguration;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** An instance of an application that publishes events. A test can step in between its outbox and the cluster. */
final class Shop implements AutoCloseable {

    static final Link DIRECT = (topic, batch, request) -> request.get();

    static final Link AWAY = (topic, batch, request) -> {
        throw new SynodException.Unavailable("no quorum");
    };

    final EmbeddedSynodClient client;
    final ConfigurableApplicationContext context;
    volatile Link link = DIRECT;

    /** What happens to a batch on its way. */
    interface Link {
        Object pass(String topic, BatchRequest batch, Supplier<Object> request);
    }

    Shop(EmbeddedCluster cluster, List<Class<?>> more, String... settings) {
        this(cluster, more, Map.of(), settings);
    }

    /** Its callers wait for as long as a busy machine needs, and its relay sweeps only at the start. */
    Shop(EmbeddedCluster cluster, List<Class<?>> more, Map<String, ?> beans, String... settings) {
        client = cluster.connect();
        var all = new ArrayList<>(List.of(
                "spring.main.banner-mode=off",
                "logging.level.root=warn",
                "synod.client.start=required",
                "synod.client.ttl=10m",
                "synod.client.outbox.initialize=always",
                "synod.client.outbox.wait-at-most=1m",
                "synod.client.outbox.relay-interval=1h"));
        all.addAll(List.of(settings));
        context = new SpringApplicationBuilder(Application.class)
                .sources(more.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .properties(all.toArray(String[]::new))
                .initializers((GenericApplicationContext it) -> it.registerBean(SynodClient.class, this::linked))
                .initializers((GenericApplicationContext it) -> beans.forEach((name, bean) -> add(name, bean, it)))
                .run();
    }

    private static void add(String name, Object bean, GenericApplicationContext context) {
        var definition = new RootBeanDefinition(bean.getClass());
        definition.setInstanceSupplier(() -> bean);
        context.registerBeanDefinition(name, definition);
    }

    private SynodClient linked() {
        return (SynodClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SynodClient.class}, (proxy, method, arguments) -> {
                    Supplier<Object> request = () -> {
                        try {
                            return method.invoke(client, arguments);
                        } catch (InvocationTargetException e) {
                            throw (RuntimeException) requireNonNull(e.getCause());
                        } catch (IllegalAccessException e) {
                            throw new IllegalStateException(e);
                        }
                    };
                    return method.getName().equals("publishBatch")
                            ? link.pass((String) arguments[0], (BatchRequest) arguments[1], request)
                            : request.get();
                });
    }

    Orders orders() {
        return context.getBean(Orders.class);
    }

    EventOutbox outbox() {
        return context.getBean(EventOutbox.class);
    }

    JdbcTemplate jdbc() {
        return new JdbcTemplate(context.getBean(DataSource.class));
    }

    TransactionTemplate transaction() {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    int rows() {
        return requireNonNull(jdbc().queryForObject("select count(*) from synod_outbox", Integer.class));
    }

    @Override
    public void close() {
        context.close();
    }

    static class Orders {

        @Transactional
        @CausalEvent(topic = "#{#p0}", type = "order.placed")
        public Object place(String topic, Object order) {
            return order;
        }

        @CausalEvent(topic = "#{#p0}", type = "order.placed")
        public Object report(String topic, Object order) {
            return order;
        }

        @CausalEvent(topic = "#{#p0}", type = "order.placed")
        public CompletableFuture<String> placeLater(String topic, String order) {
            return CompletableFuture.completedFuture(order);
        }

        @CausalEvent(topic = "#{#p0}", type = "order.placed")
        public Mono<String> placeOnSubscription(String topic, String order) {
            return Mono.just(order);
        }
    }

    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class,
        SynodAutoConfiguration.class,
        SynodOutboxAutoConfiguration.class,
        SynodOutboxObservationAutoConfiguration.class
    })
    @Import(Orders.class)
    static class Application {}
}

package dev.synod.spring.context;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.spring.internal.call.CallOrigin;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.RoutingKafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.util.backoff.FixedBackOff;

/** Does a listener know what the sender of its record knew, and nothing else, over a real broker? */
@EmbeddedKafka(
        partitions = 1,
        topics = {"orders", "payouts", "refunds", "invoices", "parcels"},
        brokerProperties = "group.initial.rebalance.delay.ms=0",
        bootstrapServersProperty = "spring.kafka.bootstrap-servers")
@SpringBootTest(
        classes = KafkaContextTest.Shop.class,
        webEnvironment = WebEnvironment.NONE,
        properties = {
            "synod.client.context.kafka=true",
            "spring.kafka.consumer.group-id=shop",
            "spring.kafka.consumer.auto-offset-reset=earliest",
            "spring.kafka.producer.properties.interceptor.classes="
                    + "dev.synod.spring.context.KafkaContextTest$Signature"
        })
@Timeout(60)
@Tag("long")
class KafkaContextTest {

    private static final CausalContext MINE = CausalContext.parse("lamport=3;web-1@2=3");
    private static final CausalContext THEIRS = CausalContext.parse("lamport=5;billing-0@4=1");
    private static final CausalContext LEARNED = CausalContext.parse("lamport=9;shop-0@6=2");

    @Autowired
    private KafkaTemplate<String, String> kafka;

    @Autowired
    private KafkaListenerEndpointRegistry listeners;

    @Autowired
    private Shop shop;

    @AfterEach
    void forget() {
        shop.knew.clear();
        CausalContextHolder.replace(CausalContext.EMPTY);
    }

    private void send(ProducerRecord<String, String> sent, CausalContext known) throws Exception {
        CausalContextHolder.replace(known);
        kafka.send(sent).get(20, TimeUnit.SECONDS);
    }

    private static ProducerRecord<String, String> order(String what) {
        return new ProducerRecord<>("orders", what);
    }

    /** What somebody of the shop knew when it came to this. */
    private void assertKnew(String where, CausalContext known) throws InterruptedException {
        assertThat(shop.knew.poll(20, TimeUnit.SECONDS)).isEqualTo(Map.entry(where, known));
    }

    @Test
    void aCopyOfTheProducerFactoryHasEachInterceptorOnce(ApplicationContext context) {
        var copy = kafka.getProducerFactory().copyWithConfigurationOverride(Map.of("acks", "1"));

        context.getAutowireCapableBeanFactory().initializeBean(copy, "copy");

        assertThat((List<?>) copy.getConfigurationProperties().get("interceptor.classes")).hasSize(2);
    }

    @Test
    void aTemplateWithItsOwnFactorySendsTheContextToo(ApplicationContext context) {
        var own = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(Map.of()));

        context.getAutowireCapableBeanFactory().initializeBean(own, "own");
        context.getAutowireCapableBeanFactory().initializeBean(new RoutingKafkaTemplate(Map.of()), "routing");

        assertThat(own.getProducerFactory().getConfigurationProperties())
                .containsEntry("interceptor.classes", List.of(ContextProducerInterceptor.class));
    }

    @Test
    void aScopedTemplateIsNotCalledOutsideItsScope(ApplicationContext context) {
        var scoped = new ProxyFactory();
        scoped.addInterface(ScopedObject.class);
        scoped.setTargetClass(KafkaTemplate.class);
        scoped.setProxyTargetClass(true);
        scoped.addAdvice((MethodInterceptor) call -> fail("its scope has not begun"));

        context.getBean(KafkaFactoryCustomizer.class).postProcessAfterInitialization(scoped.getProxy(), "scoped");
    }

    /** Both are polled at once. */
    @Test
    void aListenerKnowsWhatTheSenderKnewAndNothingOfTheRecordBefore() throws Exception {
        var listener = requireNonNull(listeners.getListenerContainer("orders"));
        listener.stop();
        send(order("one"), MINE);
        send(order("two"), CausalContext.EMPTY);
        listener.start();

        assertKnew("interceptor", MINE);
        assertKnew("one", MINE);
        assertKnew("interceptor", CausalContext.EMPTY);
        assertKnew("two", CausalContext.EMPTY);
    }

    @Test
    void aRecordThatIsSentOnSaysWhatBothSendersKnew() throws Exception {
        var sent = order("on");
        sent.headers().add(ContextHeader.NAME, MINE.toString().getBytes(StandardCharsets.UTF_8));

        send(sent, THEIRS);
        send(sent, LEARNED);

        assertKnew("interceptor", MINE.merge(THEIRS));
        assertKnew("on", MINE.merge(THEIRS));
        assertKnew("interceptor", MINE.merge(LEARNED));
        assertKnew("on", MINE.merge(LEARNED));
    }

    @Test
    void whoTakesCareOfAFailureKnowsWhatTheListenerLearned() throws Exception {
        send(order("broken"), MINE);

        assertKnew("interceptor", MINE);
        assertKnew("broken", MINE);
        assertKnew("error handler", MINE.merge(LEARNED));
    }

    @Test
    void aBatchIsKnownAsAWhole() throws Exception {
        send(new ProducerRecord<>("payouts", "one"), MINE);
        send(new ProducerRecord<>("payouts", "two"), THEIRS);

        requireNonNull(listeners.getListenerContainer("payouts")).start();

        assertKnew("batch of 2", MINE.merge(THEIRS));
        assertThat(shop.callers).containsEntry("batch of 2", CallOrigin.REQUEST_OR_MESSAGE);
    }

    @Test
    void anInterceptorThatIsSetOnAContainerKeepsTheContext() throws Exception {
        send(new ProducerRecord<>("refunds", "one"), MINE);

        assertKnew("interceptor of the container", MINE);
        assertKnew("refund", MINE);
    }

    @Test
    void aBatchInterceptorThatIsSetOnAContainerKeepsTheContext() throws Exception {
        send(new ProducerRecord<>("invoices", "one"), MINE);

        assertKnew("batch interceptor of the container", MINE);
        assertKnew("invoices", MINE);
    }

    @Test
    void aContainerThatIsABeanKeepsTheContext() throws Exception {
        send(new ProducerRecord<>("parcels", "one"), MINE);

        assertKnew("interceptor of the bean", MINE);
        assertKnew("parcel", MINE);
        assertThat(shop.callers).containsEntry("parcel", CallOrigin.REQUEST_OR_MESSAGE);
    }

    /** An application with interceptors of its own. */
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({KafkaAutoConfiguration.class, SynodContextAutoConfiguration.class})
    static class Shop {

        private final BlockingQueue<Map.Entry<String, CausalContext>> knew = new LinkedBlockingQueue<>();
        private final Map<String, CallOrigin> callers = new ConcurrentHashMap<>();

        private void tell(String where) {
            callers.put(where, CallOrigin.current());
            knew.add(Map.entry(where, CausalContextHolder.current()));
        }

        @Bean
        static Events events() {
            return new NoEvents();
        }

        @Bean
        RecordInterceptor<Object, Object> interceptor() {
            return telling("interceptor");
        }

        private RecordInterceptor<Object, Object> telling(String where) {
            return (heard, consumer) -> {
                tell(where);
                return heard;
            };
        }

        @Bean
        ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> containers() {
            return container -> {
                if ("refunds".equals(container.getListenerId())) {
                    container.setRecordInterceptor(telling("interceptor of the container"));
                } else if ("invoices".equals(container.getListenerId())) {
                    container.setBatchInterceptor((batch, consumer) -> {
                        tell("batch interceptor of the container");
                        return batch;
                    });
                }
            };
        }

        @Bean
        ConcurrentMessageListenerContainer<Object, Object> parcels(
                ConcurrentKafkaListenerContainerFactory<Object, Object> factory) {
            var container = factory.createContainer("parcels");
            container.getContainerProperties().setGroupId("parcels");
            container.setupMessageListener((MessageListener<Object, Object>) heard -> tell("parcel"));
            container.setRecordInterceptor(telling("interceptor of the bean"));
            return container;
        }

        @Bean
        DefaultErrorHandler errors() {
            return new DefaultErrorHandler((heard, failure) -> tell("error handler"), new FixedBackOff(0, 0));
        }

        @KafkaListener(id = "orders", topics = "orders")
        void order(ConsumerRecord<String, String> heard) {
            assertThat(heard.headers().lastHeader("signature")).isNotNull();
            tell(heard.value());
            CausalContextHolder.learn(LEARNED);
            if (heard.value().equals("broken")) {
                throw new IllegalStateException("broken");
            }
        }

        @KafkaListener(id = "payouts", topics = "payouts", batch = "true", autoStartup = "false")
        void payouts(List<String> heard) {
            tell("batch of " + heard.size());
        }

        @KafkaListener(id = "refunds", topics = "refunds")
        void refund(String heard) {
            tell("refund");
        }

        @KafkaListener(id = "invoices", topics = "invoices", batch = "true")
        void invoices(List<String> heard) {
            tell("invoices");
        }
    }

    /** An interceptor that the application has. */
    public static final class Signature implements ProducerInterceptor<String, String> {

        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> sent) {
            var signed = new ProducerRecord<>(sent.topic(), null, sent.key(), sent.value(), sent.headers());
            signed.headers().add("signature", new byte[0]);
            return signed;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception failure) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }
}

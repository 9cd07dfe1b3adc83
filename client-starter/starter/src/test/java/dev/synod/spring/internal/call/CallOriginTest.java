package dev.synod.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.handler.MethodInvokingMessageHandler;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Does the innermost caller decide for whom a thread works? */
class CallOriginTest {

    private CallOrigin beforeTheTest = CallOrigin.OTHER;

    @BeforeEach
    void look() {
        beforeTheTest = CallOrigin.current();
    }

    @Test
    void aTestIsItsMethodsButNoThreadThatItStarts() {
        assertThat(beforeTheTest).isEqualTo(CallOrigin.TEST);
        assertThat(CallOrigin.current()).isEqualTo(CallOrigin.TEST);
        assertThat(CompletableFuture.supplyAsync(CallOrigin::current, task -> new Thread(task).start()).join())
                .isEqualTo(CallOrigin.OTHER);
    }

    @Test
    void anApplicationThatATestStartsAndStopsIsNoTest() {
        var application = new SpringApplicationBuilder(Watcher.class).web(WebApplicationType.NONE).run();
        var seen = application.getBean(Watcher.class).seen;
        application.publishEvent("an order");
        application.close();

        assertThat(seen.remove("PayloadApplicationEvent")).isEqualTo(CallOrigin.TEST);
        assertThat(seen).containsKeys("created", "runner", "ApplicationReadyEvent", "ContextClosedEvent", "destroyed");
        assertThat(seen.values()).containsOnly(CallOrigin.OTHER);
    }

    @Test
    void norIsAContextWithoutSpringBoot() {
        try (var context = new AnnotationConfigApplicationContext(Watcher.class)) {
            context.start();

            assertThat(context.getBean(Watcher.class).seen)
                    .containsEntry("ContextRefreshedEvent", CallOrigin.OTHER)
                    .containsEntry("ContextStartedEvent", CallOrigin.OTHER);
        }
    }

    @Test
    void norIsASchedulerInTheTestsThread() throws NoSuchMethodException {
        var endpoint = new Endpoint();

        new ScheduledMethodRunnable(endpoint, "work").run();

        assertThat(endpoint.seen).isCompletedWithValue(CallOrigin.OTHER);
    }

    @Test
    void aRequestOfMockMvcIsARequest() throws Exception {
        var endpoint = new Endpoint();

        MockMvcBuilders.standaloneSetup(endpoint).build().perform(MockMvcRequestBuilders.get("/"));

        assertThat(endpoint.seen).isCompletedWithValue(CallOrigin.REQUEST_OR_MESSAGE);
    }

    @Test
    void aMessageOfSpringIntegrationIsAMessage() {
        var endpoint = new Endpoint();
        var channel = new DirectChannel();
        try (var context = new AnnotationConfigApplicationContext(Integration.class)) {
            var handler = new MethodInvokingMessageHandler(endpoint, "work");
            handler.setBeanFactory(context);
            channel.subscribe(handler);

            channel.send(new GenericMessage<>("an order"));
        }

        assertThat(endpoint.seen).isCompletedWithValue(CallOrigin.REQUEST_OR_MESSAGE);
    }

    @EnableIntegration
    static class Integration {}

    @RestController
    public static class Endpoint {

        final CompletableFuture<CallOrigin> seen = new CompletableFuture<>();

        @GetMapping("/")
        public void work() {
            seen.complete(CallOrigin.current());
        }
    }

    static class Watcher
            implements InitializingBean, CommandLineRunner, ApplicationListener<ApplicationEvent>, DisposableBean {

        final Map<String, CallOrigin> seen = new LinkedHashMap<>();

        @Override
        public void afterPropertiesSet() {
            seen.put("created", CallOrigin.current());
        }

        @Override
        public void run(String... arguments) {
            seen.put("runner", CallOrigin.current());
        }

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            seen.put(event.getClass().getSimpleName(), CallOrigin.current());
        }

        @Override
        public void destroy() {
            seen.put("destroyed", CallOrigin.current());
        }
    }
}

package dev.synod.spring.internal.dashboard;

import dev.synod.api.StartRunRequest;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.spring.CausalListener;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application whose bank is down, until the file {@code bank} exists in the folder {@code shop.files}. The tests of
 * the dashboard in a browser start it as a process.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
public class Shop {

    /** The data of its events, which no page may show by default. */
    static final String CARD = "4111-1111";

    private static final String NEVER = "0 0 0 29 2 *";

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @Bean
    Work work(@Value("${shop.files}") Path files) {
        return new Work(files);
    }

    /** With {@code shop.begins}, it asks for one run of two jobs, and publishes two orders. */
    @Bean
    @ConditionalOnProperty("shop.begins")
    ApplicationListener<AvailabilityChangeEvent<ReadinessState>> beginning(SynodClient client, Events events) {
        return change -> {
            if (change.getState() != ReadinessState.ACCEPTING_TRAFFIC) {
                return;
            }
            var now = new StartRunRequest(Optional.empty(), Optional.empty(), Optional.empty());
            for (var job : List.of("settlement", "export")) {
                Await.until("the job is declared", () -> client.job(job).isPresent());
                client.requestRun(job, now);
            }
            for (var key : List.of("order-1", "order-2")) {
                events.publish("orders", new Events.Publication("placed", Optional.of(key), Map.of("card", CARD)));
            }
        };
    }

    static class Work {

        private final Path files;

        Work(Path files) {
            this.files = files;
        }

        @Scheduled(cron = NEVER, zone = "UTC")
        @OncePerCluster("settlement")
        public void settle() {
            callBank("settled");
        }

        /** It works while the file {@code exporting} exists. */
        @Scheduled(cron = NEVER, zone = "UTC")
        @OncePerCluster("export")
        public void export() {
            Await.until("the export may end", Duration.ofMinutes(5), () -> !Files.exists(files.resolve("exporting")));
        }

        @Scheduled(cron = "${shop.tick:" + NEVER + "}", zone = "UTC")
        @OncePerCluster("tick")
        public void tick() {}

        @Scheduled(fixedDelay = 3_600_000)
        @Partitioned(value = "tenants", keys = {"Müller & Söhne", "eu/west"})
        public void poll() {}

        @CausalListener(topic = "orders", name = "invoices")
        public void invoice(Event order) {
            if (order.sequence() == 1) {
                throw new IllegalStateException("no address");
            }
        }

        @CausalListener(topic = "orders", name = "payments", attempts = 1)
        public void pay(Event order) {
            callBank("paid " + order.key().orElseThrow());
        }

        private void callBank(String line) {
            if (!Files.exists(files.resolve("bank"))) {
                throw new IllegalStateException("the bank does not answer");
            }
            try {
                Files.writeString(files.resolve("bank"), line + "\n", StandardOpenOption.APPEND);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}

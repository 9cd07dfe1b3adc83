package dev.synod.embedded.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.CausalListener;
import dev.synod.spring.listener.SynodListenerAutoConfiguration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/** Does the tenant of a thread that publishes stay out of the threads that Synod creates for it? */
@Timeout(60)
class InheritedTenantTest {

    private static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    /** The tenant is set before the start, so that no thread of a pool is older than it. */
    @Test
    void neitherTheRelayNorAListenerSeesIt() {
        try (var cluster = EmbeddedCluster.running()) {
            TENANT.set("acme");
            try (var shop = new Shop(cluster, List.of(Shipping.class))) {
                var ofRelay = new CompletableFuture<Optional<String>>();
                shop.link = (topic, batch, request) -> {
                    ofRelay.complete(Optional.ofNullable(TENANT.get()));
                    return request.get();
                };

                shop.orders().place("orders", "a book");

                assertThat(ofRelay.join()).isEmpty();
                assertThat(shop.context.getBean(Shipping.class).tenant().join()).isEmpty();
            } finally {
                TENANT.remove();
            }
        }
    }

    @ImportAutoConfiguration(SynodListenerAutoConfiguration.class)
    static class Shipping {

        private final CompletableFuture<Optional<String>> tenant = new CompletableFuture<>();

        CompletableFuture<Optional<String>> tenant() {
            return tenant;
        }

        @CausalListener(topic = "orders", name = "shipping")
        public void ship(String order) {
            tenant.complete(Optional.ofNullable(TENANT.get()));
        }
    }
}

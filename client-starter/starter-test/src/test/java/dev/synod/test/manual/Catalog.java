package dev.synod.test.manual;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.Locks;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.fence.FenceHeader;
import java.time.Duration;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Mono;

@Service
class Catalog {

    private final Locks locks;
    private final WorkLog workLog;

    Catalog(Locks locks, WorkLog workLog) {
        this.locks = locks;
        this.workLog = workLog;
    }

    @DistributedLock(name = "catalog", mode = LockOptions.Mode.SHARED)
    public String print() {
        return render();
    }

    @ClusterConcurrencyLimit(name = "exports", limit = 3, waitAtMost = "30s")
    public String export() {
        return render();
    }

    public void publish() {
        try (HeldLock lock = locks.acquire("catalog", Duration.ofSeconds(5))) {
            upload(render(), lock.fencingToken());
        }
    }

    @DistributedLock("price-#{#article}")
    public Mono<Long> reprice(String article) {
        return fetchPrice(article).flatMap(price -> storePrice(article, price));
    }

    static RestClient fenced(RestClient.Builder builder) {
        RestClient ledger = builder.baseUrl("http://ledger").requestInterceptor(new FenceHeader()).build();
        return ledger;
    }

    private static String render() {
        return "catalog";
    }

    private void upload(String text, long fencingToken) {
        workLog.note(text + (fencingToken > 0 ? " with a token" : ""));
    }

    private static Mono<Long> fetchPrice(String article) {
        return Mono.just((long) article.length());
    }

    private Mono<Long> storePrice(String article, long price) {
        workLog.note("priced " + article);
        return Mono.just(price);
    }
}

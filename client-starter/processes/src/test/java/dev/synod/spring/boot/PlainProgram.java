package dev.synod.spring.boot;

import dev.synod.client.Leadership;
import dev.synod.client.rest.Synod;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The manual's program without Spring. Its argument is the address of a node. */
public final class PlainProgram {

    private PlainProgram() {}

    public static void main(String[] arguments) {
        try (var synod = Synod.connect("billing", arguments)) {
            try (var ledger = synod.locks().acquire("ledger", Duration.ofSeconds(5))) {
                System.out.println("holds ledger with token " + ledger.fencingToken());
            }
            var elected = new CompletableFuture<Leadership>();
            synod.elections().stand("reports").onGranted(elected::complete);
            System.out.println("leads reports with token " + elected.join().fencingToken());
        }
    }
}

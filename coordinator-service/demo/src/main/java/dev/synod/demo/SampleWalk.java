package dev.synod.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The second half of the demo: in the sample application, the leader stops, and the next leader is killed.
 *
 * <p>Errors: {@link DemoFailedException} at the first step that fails.
 */
final class SampleWalk {

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final Duration LED = Duration.ofSeconds(30);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

    private final SampleInstances shops;
    private final DemoOutput say;

    SampleWalk(SampleInstances shops, DemoOutput say) {
        this.shops = shops;
        this.say = say;
    }

    void run(Path jar, DemoCluster cluster) throws IOException, DemoFailedException {
        var start = System.nanoTime();
        say.step("Three instances of a Spring Boot application start, with one database.");
        shops.start(jar, cluster, say);
        say.tell("All are ready after " + ClusterWalk.seconds(System.nanoTime() - start) + ": "
                + shops.all().stream().map(SampleInstance::url).collect(Collectors.joining(" ")));
        var all = shops.all();
        var first = leaderAmong(all);
        say.tell("Only " + say.strong(first.name()) + " runs the method with @LeaderOnly(\"" + SampleInstance.ELECTION
                + "\").");
        awaitReminders(first); // on a slow machine, the first instance may still be behind with those before the others

        say.step("The leader, " + first.name() + ", is told to stop: kill " + first.process().pid() + ".");
        var rest = without(all, first);
        var left = System.nanoTime();
        first.leave();
        var second = leaderAmong(rest);
        say.tell("It hands over: " + second.name() + " leads after " + say.strong(millisSince(left) + " ms") + ".");

        say.step("The next leader, " + second.name() + ", is killed: kill -9 " + second.process().pid() + ".");
        var last = without(rest, second);
        var killed = System.nanoTime();
        second.kill();
        var third = leaderAmong(last);
        say.tell(third.name() + " leads after " + say.strong(millisSince(killed) + " ms")
                + ". A dead leader's session lasts " + SampleInstances.TTL.toSeconds() + " s here (default: 10 s).");

        say.step("Meanwhile, all instances were to send five reminders a second, each once: @OncePerCluster.");
        awaitNoneMissed(third);
    }

    private SampleInstance leaderAmong(List<SampleInstance> candidates) throws IOException, DemoFailedException {
        var deadline = System.nanoTime() + LED.toNanos();
        while (System.nanoTime() - deadline < 0) {
            for (var shop : candidates) {
                if (shop.leads()) {
                    return shop;
                }
            }
            ShortWait.of(BETWEEN_LOOKS);
        }
        throw new DemoFailedException(say.lastStep() + ": no instance leads within " + LED.toSeconds() + " s");
    }

    /** If the killed instance had begun a firing, another one runs it after the session has expired. */
    private void awaitNoneMissed(SampleInstance shop) throws IOException, DemoFailedException {
        awaitReminders(shop);
        var reply = say.get(shop.instance(), "/reminders");
        var counted = reply.json();
        if (reply.status() != 200 || counted.path("missed").asInt(1) > 0 || counted.path("twice").asInt(1) > 0) {
            throw new DemoFailedException(say.lastStep() + ": no reminder may be missed or run twice: " + reply.body());
        }
        say.tell(say.strong("None") + " was missed, and none was sent twice, though two instances are gone.");
    }

    private static void awaitReminders(SampleInstance shop) throws IOException {
        var deadline = System.nanoTime() + LED.toNanos();
        while (shop.instance().get("/reminders", ANSWER).json().path("missed").asInt(1) > 0
                && System.nanoTime() - deadline < 0) {
            ShortWait.of(Duration.ofMillis(200));
        }
    }

    private static List<SampleInstance> without(List<SampleInstance> shops, SampleInstance gone) {
        return shops.stream().filter(shop -> shop != gone).toList();
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }
}

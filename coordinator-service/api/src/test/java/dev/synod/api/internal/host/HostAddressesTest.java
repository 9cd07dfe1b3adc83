package dev.synod.api.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HostAddressesTest {

    private record Question(String host, CompletableFuture<List<InetAddress>> answer, Thread asker) {}

    private final BlockingQueue<Question> questions = new LinkedBlockingQueue<>();
    private final AtomicLong now = new AtomicLong();
    private final HostAddresses hosts = new HostAddresses(this::ask, now::get);

    private List<InetAddress> ask(String host) {
        var question = new Question(host, new CompletableFuture<>(), Thread.currentThread());
        questions.add(question);
        return question.answer().join();
    }

    private void answer(List<InetAddress> addresses) throws InterruptedException {
        var question = questions.take();
        question.answer().complete(addresses);
        question.asker().join();
    }

    private List<InetAddress> foundIfTheAnswerIs(List<InetAddress> addresses) throws Exception {
        var found = hosts.find("synod");
        answer(addresses);
        return found.get();
    }

    private static List<InetAddress> address(int last) throws UnknownHostException {
        return List.of(InetAddress.getByName("192.0.2." + last));
    }

    @Test
    void theLastAnswerCountsForTwoMinutesIfTheNameServiceFails() throws Exception {
        assertThat(foundIfTheAnswerIs(List.of())).isEmpty();
        assertThat(foundIfTheAnswerIs(address(1))).isEqualTo(address(1));

        now.set(Duration.ofSeconds(119).toNanos());
        assertThat(foundIfTheAnswerIs(List.of())).isEqualTo(address(1));
        now.set(Duration.ofMinutes(2).toNanos());
        assertThat(foundIfTheAnswerIs(List.of())).isEmpty();
    }

    @Test
    void nobodyWaitsForASlowAnswerButTheNextCallerGetsIt() throws Exception {
        hosts.refresh("synod");
        answer(address(1));

        assertThat(hosts.find("synod").get()).isEqualTo(address(1));
        assertThat(hosts.find("synod").get()).isEqualTo(address(1));
        answer(address(2));

        assertThat(questions).as("further lookups").isEmpty();
        assertThat(foundIfTheAnswerIs(List.of())).isEqualTo(address(2));
    }

    @Test
    void refreshingKeepsAnAnswerUsable() throws Exception {
        for (int minute = 0; minute < 3; minute++) {
            hosts.refresh("synod");
            answer(address(minute));
            now.addAndGet(Duration.ofMinutes(1).toNanos());
        }

        assertThat(foundIfTheAnswerIs(List.of())).isEqualTo(address(2));
    }

    @Test
    void refreshingDoesNotFillJavasCacheForTheNameThatIsUsed() throws InterruptedException {
        hosts.refresh("synod");
        var question = questions.take();
        question.answer().complete(List.of());

        assertThat(question.host()).isEqualToIgnoringCase("synod").isNotEqualTo("synod");
    }
}

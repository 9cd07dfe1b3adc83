package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.server.security.VerifiedJwts.Claims;
import dev.synod.testreport.Await;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class VerifiedJwtsTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Claims CLAIMS = new Claims(Optional.of("shop"), Optional.empty());

    private final VerifiedJwts verified = new VerifiedJwts();
    private final TokenHash hash = TokenHash.shown("a.b.c");

    @Test
    void forgetsAJwtAfterHalfAMinuteOrIfTheClockIsSetBack() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));

        assertThat(verified.find(hash, NOW.plusSeconds(29))).contains(CLAIMS);
        assertThat(verified.find(hash, NOW.plusSeconds(30))).isEmpty();
        assertThat(verified.find(hash, NOW.minusSeconds(1))).isEmpty();
        assertThat(verified.find(TokenHash.shown("a.b.d"), NOW)).isEmpty();
    }

    @Test
    void onlySoManyUnknownJwtsWaitForTheIssuer() {
        assertThatThrownBy(() -> verifyAtOnce(VerifiedJwts.MOST_WAITING + 1))
                .isInstanceOf(IssuerUnavailableException.class);
        assertThat(verifyAtOnce(VerifiedJwts.MOST_WAITING)).contains(CLAIMS);
    }

    private Optional<Claims> verifyAtOnce(int count) {
        return count == 0 ? Optional.of(CLAIMS) : verified.verify(hash, NOW, () -> verifyAtOnce(count - 1));
    }

    @Test
    void keepsOnlySoMany() {
        var hashes = IntStream.range(0, 2 * VerifiedJwts.MOST).mapToObj(i -> TokenHash.shown("a.b." + i)).toList();
        hashes.forEach(each -> verified.verify(each, NOW, () -> Optional.of(CLAIMS)));

        assertThat(hashes.stream().filter(each -> verified.find(each, NOW).isPresent()).count())
                .isBetween(1L, (long) VerifiedJwts.MOST);
    }

    @Test
    void theJwtsOfOneSubjectDoNotReplaceThoseOfAnother() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var greedy = Optional.of(new Claims(Optional.of("greedy"), Optional.empty()));

        IntStream.range(0, 2 * VerifiedJwts.MOST)
                .forEach(i -> verified.verify(TokenHash.shown("a.b." + i), NOW.plusMillis(i), () -> greedy));

        assertThat(verified.findLast(hash, NOW.plusSeconds(60))).contains(CLAIMS);
    }

    @Test
    void expiredJwtsDoNotReplaceAValidOne() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var brief = Optional.of(new Claims(CLAIMS.subject(), Optional.of(NOW.plusSeconds(2))));

        IntStream.range(0, 2 * VerifiedJwts.MOST)
                .forEach(i -> verified.verify(TokenHash.shown("a.b." + i), NOW.plusMillis(i), () -> brief));

        assertThat(verified.findLast(hash, NOW.plusSeconds(60))).contains(CLAIMS);
    }

    @Test
    void aKnownJwtCountsForAQuarterOfAnHourWhileItsIssuerIsDown() {
        isUnavailableAt(0);
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));

        assertThat(verified.verify(hash, NOW.plusSeconds(31), VerifiedJwtsTest::down)).contains(CLAIMS);
        assertThat(verified.verify(hash, NOW.plusSeconds(899), VerifiedJwtsTest::down)).contains(CLAIMS);
        isUnavailableAt(900);
    }

    @Test
    void anOutageDoesNotProlongAJwt() {
        verified.verify(hash, NOW, () -> Optional.of(new Claims(CLAIMS.subject(), Optional.of(NOW.plusSeconds(60)))));

        isUnavailableAt(60);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void callersDoNotWaitForAnIssuerThatHangsButItsLateRefusalCounts() throws InterruptedException {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var verdict = new CompletableFuture<Optional<Claims>>();
        var asking = new LinkedBlockingQueue<Thread>();
        Supplier<Optional<Claims>> hanging = () -> {
            asking.add(Thread.currentThread());
            return verdict.join();
        };

        assertThat(verified.verify(hash, NOW.plusSeconds(31), hanging)).contains(CLAIMS);
        assertThat(verified.verify(hash, NOW.plusSeconds(32), hanging)).contains(CLAIMS);
        verdict.complete(Optional.empty());
        asking.take().join();

        assertThat(asking).as("further checks").isEmpty();
        isUnavailableAt(33);
    }

    @Test
    void aRequestThatLastsEndsAfterItsKeyIsWithdrawn() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var verdict = new CompletableFuture<Optional<Claims>>();
        var isValid = verified.watch(hash, verdict::join);

        assertThat(isValid.test(NOW.plusSeconds(29))).isTrue();
        assertThat(isValid.test(NOW.plusSeconds(31))).as("while the issuer is asked").isTrue();
        verdict.complete(Optional.empty());

        Await.until("the refusal", () -> !isValid.test(NOW.plusSeconds(32)));
    }

    /** A stream makes no test while it writes, and its client decides how long that takes. */
    @Test
    void aTestAfterAPauseWaitsForTheIssuer() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var tester = Thread.currentThread();
        var isValid = verified.watch(hash, () -> {
            Await.until("the test waits", () -> tester.getState() == Thread.State.WAITING);
            return Optional.empty();
        });
        assertThat(isValid.test(NOW.plusSeconds(1))).isTrue();

        assertThat(isValid.test(NOW.plusSeconds(1_000))).isFalse();
    }

    @Test
    void aRequestThatLastsSurvivesAnOutageAsLongAsItsJwt() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var checks = new AtomicInteger();
        var isValid = verified.watch(hash, () -> {
            checks.incrementAndGet();
            return down();
        });

        for (int minute = 1; minute < 15; minute++) {
            int due = minute;
            Await.until("a check", () -> {
                assertThat(isValid.test(NOW.plusSeconds(60L * due))).isTrue();
                return checks.get() >= due;
            });
        }

        Await.until("the end", () -> !isValid.test(NOW.plusSeconds(900)));
    }

    @Test
    void aRequestThatLastsSurvivesAnOutageAlsoIfOtherJwtsHaveReplacedItsOwn() {
        verified.verify(hash, NOW, () -> Optional.of(CLAIMS));
        var checks = new AtomicInteger();
        var isValid = verified.watch(hash, () -> {
            checks.incrementAndGet();
            return down();
        });
        IntStream.range(0, VerifiedJwts.MOST).forEach(
                i -> verified.verify(TokenHash.shown("a.b." + i), NOW.plusMillis(1), () -> Optional.of(CLAIMS)));

        Await.until("several checks", () -> {
            assertThat(isValid.test(NOW.plusSeconds(1))).isTrue();
            return checks.get() >= 3;
        });
    }

    /** The issuer allows some clock skew, so only it can tell when such a JWT ends. */
    @Test
    void requestsThatLastShareTheChecksOfAnExpiredJwt() {
        var expired = Optional.of(new Claims(CLAIMS.subject(), Optional.of(NOW)));
        verified.verify(hash, NOW.plusSeconds(10), () -> expired);
        var isValid = verified.watch(hash, VerifiedJwtsTest::down);

        var tests = new AtomicInteger();
        Await.until("time for a check, which would fail", () -> {
            assertThat(isValid.test(NOW.plusSeconds(11))).isTrue();
            return tests.incrementAndGet() > 20;
        });
        Await.until("the end, also in an outage", () -> !isValid.test(NOW.plusSeconds(13)));
    }

    private void isUnavailableAt(int second) {
        assertThatThrownBy(() -> verified.verify(hash, NOW.plusSeconds(second), VerifiedJwtsTest::down))
                .isInstanceOf(IssuerUnavailableException.class);
    }

    private static Optional<Claims> down() {
        throw new IssuerUnavailableException();
    }
}

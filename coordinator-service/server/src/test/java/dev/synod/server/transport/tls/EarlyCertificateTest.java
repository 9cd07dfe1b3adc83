package dev.synod.server.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.CapturedLog;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What does a node do with a new certificate that is not valid now? */
@ResourceLock(CapturedLog.OF_TRANSPORT)
class EarlyCertificateTest {

    /** In the past, since Java checks certificates by the real clock. */
    private Instant now = Instant.now().minus(Duration.ofHours(3));

    private final Authority authority = new Authority("nodes");
    private final Credentials first = validFromHour(-24);
    private final Credentials early = validFromHour(2);
    private final List<Runnable> tasks = new ArrayList<>();
    private final Certificates node = new Certificates(first, () -> now, tasks::add);

    @Test
    void itKeepsTheOldOneUntilThenAndThenRenewsItsConnections() throws SSLException {
        var renewals = new AtomicInteger();
        node.tell(renewals::incrementAndGet, _ -> {});

        node.renew(early);

        assertThat(presentedAfterHours(1)).isEqualTo(first.chain().getFirst());
        assertThat(renewals).hasValue(0);
        assertThat(presentedAfterHours(1)).isEqualTo(early.chain().getFirst());
        assertThat(renewals).hasValue(1);
        assertThat(tasks).isEmpty();
    }

    @Test
    void itForgetsItIfTheFilesChangeAgain() throws SSLException {
        node.renew(early);
        node.renew(first);

        assertThat(presentedAfterHours(3)).isEqualTo(first.chain().getFirst());
        assertThat(tasks).isEmpty();
    }

    @Test
    void itAlsoWaitsForAnIntermediateCertificate() throws SSLException {
        var valid = validFromHour(-1);
        var intermediate = authority.signedBy(new Authority("root"), now.plus(Duration.ofHours(50))).getCertificate();

        node.renew(new Credentials(valid.key(), List.of(valid.chain().getFirst(), intermediate), valid.roots()));

        assertThat(presentedAfterHours(1)).isEqualTo(first.chain().getFirst());
        assertThat(presentedAfterHours(1)).isEqualTo(valid.chain().getFirst());
    }

    /** Operators wait for the report before they remove the old authority. */
    @Test
    void anExpiredOneIsNotReportedAsARenewal() {
        var renewals = new AtomicInteger();
        node.tell(renewals::incrementAndGet, _ -> {});

        node.renew(validFromHour(-49));

        assertThat(renewals).hasValue(0);
    }

    /** Old connections would hide the mistake until they break, perhaps at all nodes. */
    @Test
    void itKeepsTheOldOneUntilItTrustsTheAuthorityOfTheNewOne() throws SSLException {
        var other = new Authority("other");
        var foreign = other.certificate("localhost");

        node.renew(Authority.credentials(foreign, authority));

        assertThat(presentedAfterHours(0)).isEqualTo(first.chain().getFirst());

        node.renew(Authority.credentials(foreign, authority, other));

        assertThat(presentedAfterHours(0)).isEqualTo(foreign.getCertificate());
    }

    @Test
    void alsoIfTheNewOneWasNotValidYetWhenItCame() throws SSLException {
        var foreign = new Authority("other").until(now.plus(Duration.ofHours(50)), "localhost");

        node.renew(Authority.credentials(foreign, authority));

        assertThat(presentedAfterHours(3)).isEqualTo(first.chain().getFirst());
    }

    @Test
    void itKeepsTheOldOneIfNoPeerCouldCallItWithTheNewOne() throws SSLException {
        node.renew(Authority.credentials(authority.forClientsOnly("localhost"), authority));

        assertThat(presentedAfterHours(3)).isEqualTo(first.chain().getFirst());
    }

    @ParameterizedTest(name = "peers need the intermediate: {0}")
    @ValueSource(booleans = {false, true})
    void itKeepsTheOldOneIfPeersWouldRefuseAnExpiredIntermediate(boolean isNeeded) throws SSLException {
        var issuer = new Authority("intermediate");
        var valid = Authority.credentials(issuer.certificate("localhost"), isNeeded ? authority : issuer);
        var expired = issuer.signedBy(authority, now.minus(Duration.ofHours(1))).getCertificate();

        node.renew(new Credentials(valid.key(), List.of(valid.chain().getFirst(), expired), valid.roots()));

        assertThat(presentedAfterHours(0)).isEqualTo((isNeeded ? first : valid).chain().getFirst());
    }

    private Credentials validFromHour(int hour) {
        return Authority.credentials(authority.until(now.plus(Duration.ofHours(hour + 48)), "localhost"), authority);
    }

    private Certificate presentedAfterHours(int hours) throws SSLException {
        now = now.plus(Duration.ofHours(hours));
        var due = List.copyOf(tasks);
        tasks.clear();
        due.forEach(Runnable::run);
        var hello = ByteBuffer.allocate(32 << 10);
        node.outgoing("localhost", 7172).wrap(ByteBuffer.allocate(0), hello);
        var called = node.incoming();
        called.unwrap(hello.flip(), ByteBuffer.allocate(32 << 10));
        called.getDelegatedTask().run();
        return called.getHandshakeSession().getLocalCertificates()[0];
    }
}

package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.security.VerifiedJwts.Claims;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VerifiedJwtsTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Claims CLAIMS = new Claims(Optional.of("shop"), Optional.empty());

    private final VerifiedJwts verified = new VerifiedJwts();

    @Test
    void forgetsAJwtAfterHalfAMinuteOrIfTheClockIsSetBack() {
        var hash = TokenHash.shown("a.b.c");
        verified.add(hash, CLAIMS, NOW);

        assertThat(verified.find(hash, NOW.plusSeconds(29))).contains(CLAIMS);
        assertThat(verified.find(hash, NOW.plusSeconds(30))).isEmpty();
        assertThat(verified.find(hash, NOW.minusSeconds(1))).isEmpty();
        assertThat(verified.find(TokenHash.shown("a.b.d"), NOW)).isEmpty();
    }

    @Test
    void keepsOnlySoMany() {
        var hashes = IntStream.range(0, 2 * VerifiedJwts.MOST).mapToObj(i -> TokenHash.shown("a.b." + i)).toList();
        hashes.forEach(hash -> verified.add(hash, CLAIMS, NOW));

        assertThat(hashes.stream().filter(hash -> verified.find(hash, NOW).isPresent()).count())
                .isBetween(1L, (long) VerifiedJwts.MOST);
    }
}

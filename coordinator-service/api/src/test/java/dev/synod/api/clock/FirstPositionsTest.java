package dev.synod.api.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FirstPositionsTest {

    @ParameterizedTest
    @CsvSource({"7, 100", "100, 500", "499, 500", "500, 900"})
    void aTokensHolderHasSeenNothingOfTheNextCluster(long token, long next) {
        assertThat(FirstPositions.parse("900,500, 100").after(token)).isEqualTo(next);
    }

    @Test
    void manyRestoresKeepTheNewestAndTheOldest() {
        var firsts = FirstPositions.ONE;
        for (long first = 2; first <= 20; first++) {
            firsts = firsts.restoredAt(first);
        }

        assertThat(firsts).hasToString("20,19,18,17,16,15,14,1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "x", "5,", "5,5", "5,9", "9,8,7,6,5,4,3,2,1"})
    void noClusterHasThese(String header) {
        assertThatIllegalArgumentException().isThrownBy(() -> FirstPositions.parse(header));
    }
}

package dev.synod.client.internal;

import static dev.synod.client.internal.ScriptedClient.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemType;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What does it cost to compare names, and what happens if the cluster cannot do it? */
class SessionNamesTest {

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper =
            new SessionKeeper(client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final SessionNames names =
            new SessionNames(client, keeper, new Naming(Optional.of("billing"), Optional.empty(), List.of()));

    @BeforeEach
    void start() {
        keeper.start();
        timers.run();
    }

    private void failNext(RuntimeException failure) {
        client.namings.add(() -> {
            throw failure;
        });
    }

    private void useJob(String schedule) {
        names.useJob(keeper.require(), "cleanup", Optional.of(schedule));
    }

    @Test
    void aNameCostsOneRequestInASession() {
        names.expect(List.of("cleanup"), List.of("reports"));
        names.check();
        names.keep();
        timers.run();
        assertThat(client.named).hasSize(1);

        useJob("hourly");
        useJob("hourly");
        names.useElection(keeper.require(), "reports");

        assertThat(client.named).as("with that for the schedule").hasSize(2);
    }

    @Test
    void anEarlierScheduleIsAskedForAgainIfTheAnswerToANewOneIsLost() {
        useJob("hourly");
        failNext(new SynodException.UnknownOutcome("lost"));
        assertThatThrownBy(() -> useJob("daily")).isInstanceOf(SynodException.Unavailable.class);
        client.named.clear();

        useJob("hourly");

        assertThat(client.named).hasSize(1);
    }

    @Test
    void namesThatAreMadeFromIdsDoNotPileUp() {
        IntStream.range(0, 1_500).forEach(id -> names.useLock("order-" + id, "shedlock.order-" + id));
        assertThat(client.named).hasSize(1_000);

        useJob("hourly");

        assertThat(client.named).as("other kinds have their own room").hasSize(1_002);
    }

    /** A node of release 0.1.0 does not know the request, and a newer one refuses it until the upgrade is finished. */
    @ParameterizedTest
    @EnumSource(names = {"NOT_FOUND", "NOT_UPGRADED"})
    void aClusterAtLevel11IsToldAlsoWithoutAnyName(ProblemType answer) {
        failNext(refused(answer));

        assertThatThrownBy(names::check).hasMessageContaining("then run synod upgrade --finish");
    }

    @Test
    void aMissingRightToOneNameDoesNotStopTheStart() {
        names.expect(List.of("cleanup", "forbidden"), List.of());
        failNext(refused(ProblemType.FORBIDDEN));

        names.check();
        names.useJob(keeper.require(), "cleanup", Optional.empty());

        assertThat(client.named).map(request -> request.uses().orElseThrow().size()).containsExactly(2, 1);
    }
}

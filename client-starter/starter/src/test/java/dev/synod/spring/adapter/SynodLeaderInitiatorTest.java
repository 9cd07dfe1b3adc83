package dev.synod.spring.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.Leadership;
import dev.synod.spring.internal.leader.PlainElections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;

/** Do granted and revoked alternate, whenever the lead is lost? */
class SynodLeaderInitiatorTest {

    private final List<String> heard = new ArrayList<>();
    private Lead lead = new Lead();
    private final SynodLeaderInitiator initiator =
            new SynodLeaderInitiator(PlainElections.of(Stood::new), "reports", this::hear);
    private Runnable whileGranted = () -> {};
    private Runnable whileRevoked = () -> {};
    private Runnable whileWithdrawing = () -> {};
    private Consumer<Leadership> grants = granted -> {};
    private boolean stands = true;
    private Context context = () -> false;

    private void hear(Object event) {
        if (event instanceof OnGrantedEvent granted) {
            context = granted.getContext();
            whileGranted.run();
            heard.add("granted");
        } else {
            whileRevoked.run();
            heard.add("revoked");
        }
    }

    /** Endpoints that were being started when it was lost would work on, stopped by nobody. */
    @Test
    void whoLosesTheLeadWhileItIsToldOfItIsToldSoAfterwards() {
        whileGranted = lead::lose;

        initiator.start();
        initiator.stand();

        assertThat(heard).containsExactly("granted", "revoked");
    }

    /** Some endpoints may have started before one failed. */
    @Test
    void aLossIsToldEvenIfAListenerFailedAtTheGrant() {
        whileGranted = () -> {
            throw new IllegalStateException("cannot start");
        };
        initiator.start();
        assertThatThrownBy(initiator::stand).hasMessage("cannot start");

        lead.lose();

        assertThat(heard).containsExactly("revoked");
    }

    @Test
    void aLeadThatIsLostBeforeItIsToldIsNotTold() {
        lead.lose();

        initiator.start();
        initiator.stand();

        assertThat(heard).isEmpty();
    }

    @Test
    void whoHasStoppedIsNotGrantedAnything() {
        initiator.start();
        initiator.stop();

        initiator.stand();

        assertThat(heard).isEmpty();
    }

    @Test
    void aLossIsToldOnceThoughItStopsThen() {
        initiator.start();
        initiator.stand();

        lead.lose();
        initiator.stop();

        assertThat(heard).containsExactly("granted", "revoked");
    }

    /** Spring Integration's listeners start endpoints; others work until they lead no more. */
    @Test
    @Timeout(20)
    void aStopEndsWhoWorksInItsListenerForAsLongAsItLeads() throws InterruptedException {
        workWhileItLeads();

        initiator.stop();

        assertThat(heard).containsExactly("granted", "revoked");
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aYieldEndsWhoWorksInItsListenerForAsLongAsItLeads() throws InterruptedException {
        workWhileItLeads();

        context.yield();

        assertThat(heard).containsExactly("granted", "revoked");
    }

    /** It would go on with the token of the first lead, and never hear of the second. */
    @Test
    void aListenerThatWorksWhileItLeadsNoticesThatItWasElectedAgain() {
        whileGranted = () -> {
            lead.lose();
            lead = new Lead();
            assertThat(context.isLeader()).isFalse();
        };

        initiator.start();
        initiator.stand();

        assertThat(heard).containsExactly("granted", "revoked");
    }

    /** It would get the lead and start no endpoints, so no process would work. */
    @Test
    void aYieldAfterTheStopDoesNotEnterTheElectionAgain() {
        initiator.start();
        initiator.stand();
        initiator.stop();

        context.yield();

        assertThat(stands).isFalse();
    }

    /** A withdrawal reports no loss, so the endpoints would work on beside those of the next leader. */
    @Test
    void aLeadThatIsGrantedDuringAYieldIsRevoked() {
        initiator.start();
        initiator.stand();
        var next = new Lead();
        whileWithdrawing = () -> {
            grants.accept(next);
            next.isLost = true;
        };

        context.yield();

        assertThat(heard).containsExactly("granted", "revoked", "granted", "revoked");
    }

    /** Later listeners would start endpoints after the revoked event, and nobody would stop them. */
    @ParameterizedTest
    @ValueSource(strings = {"yield", "stop"})
    void aListenerEndsTheLeadAfterTheGrantIsPublished(String how) {
        whileWithdrawing = () -> heard.add("withdrawn");
        whileGranted = () -> {
            end(how);
            assertThat(context.isLeader()).isFalse();
        };

        initiator.start();
        initiator.stand();

        assertThat(heard).containsExactly("granted", "revoked", "withdrawn");
        assertThat(stands).isEqualTo(how.equals("yield"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yield", "stop"})
    void theLeadIsHandedOverAlthoughAListenerFails(String how) {
        whileWithdrawing = () -> heard.add("withdrawn");
        whileRevoked = () -> {
            throw new IllegalStateException("cannot stop");
        };
        initiator.start();
        initiator.stand();

        assertThatThrownBy(() -> end(how)).hasMessage("cannot stop");

        assertThat(heard).containsExactly("granted", "withdrawn");
        assertThat(stands).isEqualTo(how.equals("yield"));
    }

    @Test
    void endpointsStopBeforeTheHandOverAlthoughAListenerFails() {
        var roles = new SmartLifecycleRoleController() {
            @Override
            public void stopLifecyclesInRole(String role) {
                heard.add("stopped " + role);
            }
        };
        initiator.setBeanFactory(new StaticListableBeanFactory(Map.of("roles", roles)));
        whileWithdrawing = () -> heard.add("withdrawn");
        whileRevoked = () -> {
            throw new NoClassDefFoundError("cannot stop");
        };
        initiator.start();
        initiator.stand();

        assertThatThrownBy(context::yield).hasMessage("cannot stop");

        assertThat(heard).containsExactly("granted", "stopped reports", "withdrawn");
    }

    @Test
    void aLeadThatIsGrantedBeforeTheStartIsToldOnceAtTheStart() {
        initiator.stand();
        assertThat(heard).isEmpty();

        initiator.start();
        initiator.start();
        lead.lose();

        assertThat(heard).containsExactly("granted", "revoked");
    }

    @ParameterizedTest
    @CsvSource({"file pollers, filesha256-[0-9a-f]{64}", "files, files", "files-, files-", "sha256-sums, sha256-sums"})
    void onlyARoleThatIsNoValidNameGetsADigest(String role, String expected) {
        PlainElections elections = election -> {
            assertThat(election).matches(expected);
            return new Stood(election);
        };
        var named = new SynodLeaderInitiator(elections, role, this::hear);

        named.start();
        named.stand();

        assertThat(context.getRole()).isEqualTo(role);
    }

    private void end(String how) {
        if (how.equals("yield")) {
            context.yield();
        } else {
            initiator.stop();
        }
    }

    private void workWhileItLeads() throws InterruptedException {
        var working = new CountDownLatch(1);
        whileGranted = () -> {
            working.countDown();
            while (context.isLeader()) {
                Thread.onSpinWait();
            }
        };
        initiator.start();
        var standing = new Thread(initiator::stand, "standing");
        standing.setDaemon(true);
        standing.start();
        working.await();
    }

    private static final class Lead implements Leadership {

        private final List<Runnable> actions = new ArrayList<>();
        private boolean isLost;

        void lose() {
            isLost = true;
            actions.forEach(Runnable::run);
        }

        @Override
        public String name() {
            return "reports";
        }

        @Override
        public long fencingToken() {
            return 7;
        }

        @Override
        public boolean isValid() {
            return !isLost;
        }

        @Override
        public Duration remaining() {
            return Duration.ZERO;
        }

        @Override
        public void onLost(Runnable action) {
            if (isLost) {
                action.run();
            } else {
                actions.add(action);
            }
        }
    }

    /** Leads as soon as somebody asks. */
    private final class Stood implements PlainElections.PlainCandidacy {

        private final String election;

        Stood(String election) {
            this.election = election;
        }

        @Override
        public String election() {
            return election;
        }

        @Override
        public boolean stands() {
            return stands;
        }

        @Override
        public Optional<Leadership> leadership() {
            return Optional.of(lead);
        }

        @Override
        public Optional<String> leader() {
            return Optional.empty();
        }

        @Override
        public void onGranted(Consumer<Leadership> listener) {
            grants = listener;
            listener.accept(lead);
        }

        @Override
        public void withdraw() {
            whileWithdrawing.run();
            stands = false;
        }

        @Override
        public void standAgain() {
            stands = true;
        }
    }
}

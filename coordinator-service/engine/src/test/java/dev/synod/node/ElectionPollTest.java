package dev.synod.node;

import static dev.synod.api.clock.CausalContext.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.node.port.Answer;
import dev.synod.service.ElectionService;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What does a request keep while it waits for the next leader? */
class ElectionPollTest {

    private static final ElectionName REPORTS = new ElectionName("reports");

    private final Table table = new Table(1);
    private final Owner owner = new Owner.InSession(table.openSession());

    /** A view of 10,000 candidates takes 0.4 MB, and each poll may have seen another one. */
    @Test
    void notTheCandidatesThatItSawFirst() {
        for (int number = 0; number < 200; number++) { // so many that readers share one view
            enter("c" + number);
        }
        var first = view();
        var waiter = new TableWaiter(table, () -> {
            enter("last");
            System.gc();
            assertThat(first.refersTo(null)).as("the first view is gone").isTrue();
        });

        var result = new ElectionService(new NodeClient(table.president()))
                .election("reports", Optional.empty(), Optional.of("1s"), new RequestContext(EMPTY, waiter));

        assertThat(result.map(election -> election.candidates().size()))
                .isInstanceOfSatisfying(Result.Ok.class, ok -> assertThat(ok.body()).isEqualTo(201));
    }

    private WeakReference<ElectionView> view() {
        var answer = table.wait(table.president().readLocally(state -> state.election(REPORTS)));
        return new WeakReference<>(((Answer.Done<ElectionView>) answer).value());
    }

    private void enter(String candidate) {
        var command = new Command.EnterElection(REPORTS, new CandidateName(candidate), owner, "", 0);
        table.wait(table.president().submit(command, Duration.ofSeconds(5)));
    }
}

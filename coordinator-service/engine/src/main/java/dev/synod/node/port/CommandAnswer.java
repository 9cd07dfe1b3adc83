package dev.synod.node.port;

import dev.synod.coordination.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * The answer to a command, which also tells when the command was proposed and chosen. Its times are valid once it is
 * complete, as {@link NodeClock#nanos}.
 */
public final class CommandAnswer extends CompletableFuture<Answer<Outcome>> {

    private boolean isChosen;
    private long proposedAt;
    private long chosenAt;

    /** Called before the answer is completed. */
    public void chosen(long proposed, long chosen) {
        isChosen = true;
        proposedAt = proposed;
        chosenAt = chosen;
    }

    /** Whether the command was chosen. Otherwise there are no times. */
    public boolean isChosen() {
        return isChosen;
    }

    /** When this node proposed the command, or sent it to the president. */
    public long proposedAt() {
        return proposedAt;
    }

    /** When this node learned that the command is chosen. */
    public long chosenAt() {
        return chosenAt;
    }
}

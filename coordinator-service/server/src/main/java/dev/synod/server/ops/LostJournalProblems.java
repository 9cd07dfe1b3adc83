package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.service.ProblemService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices if somebody has moved or deleted the journal's files, to which the node can still write. The node goes on,
 * since its memory may have the last copy of the state.
 */
public final class LostJournalProblems implements ProblemService.Source {

    private static final Logger LOG = LoggerFactory.getLogger(LostJournalProblems.class);

    /** {@link StatusReporter} needs five seconds for so many rounds. */
    private static final int LOOKS_FOR_A_CHECK = 20;

    private static final Item LOST = new Item(
            "journal-lost",
            Severity.error,
            "The journal in synod.node.data-dir was moved or deleted. After a restart, this node will know nothing.",
            Optional.of("Move it back if you can. Otherwise save the state with synod snapshot before you stop this"
                    + " node. Then replace the node; if a majority has lost its journal, use synod restore."),
            Optional.empty());

    private final BooleanSupplier isMissing;
    private final Executor background;
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private volatile boolean isLost;
    private long looks;

    /** @param isMissing runs in the background, since a disk may hang */
    public LostJournalProblems(BooleanSupplier isMissing, Executor background) {
        this.isMissing = isMissing;
        this.background = background;
    }

    @Override
    public List<Item> problems() {
        return isLost ? List.of(LOST) : List.of();
    }

    /** Begins a check from time to time. Only one thread may call this. */
    public void look() {
        if (++looks % LOOKS_FOR_A_CHECK == 0 && isChecking.compareAndSet(false, true)) {
            background.execute(this::check);
        }
    }

    private void check() {
        boolean wasLost = isLost;
        isLost = isMissing.getAsBoolean();
        if (isLost && !wasLost) {
            LOG.error("{} {}", LOST.text(), LOST.remedy().orElseThrow());
        }
        isChecking.set(false);
    }
}

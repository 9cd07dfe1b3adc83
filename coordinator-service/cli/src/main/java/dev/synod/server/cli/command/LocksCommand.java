package dev.synod.server.cli.command;

import dev.synod.api.Explanation;
import dev.synod.api.Hold;
import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import dev.synod.api.ProblemType;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows who holds which lock, and who waits; breaks a lock. */
@Command(
        name = "locks",
        description = {
            "Shows the locks that are held or awaited: by whom, for how long, and how many wait.",
            "",
            "With a name, it shows all holders of this lock, and who waits for it, in order."
        },
        synopsisSubcommandLabel = "[break]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod locks ledger",
            "  synod locks break ledger --reason 'its holder hangs'",
            "  synod why lock ledger"
        },
        subcommands = LocksCommand.Break.class)
public final class LocksCommand extends ListingCommand<LockPage> {

    LocksCommand() {
        super("locks", LockPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("LOCK", "MODE", "HELD BY", "FOR", "WAITING", "FENCING TOKEN");
    }

    @Override
    void addRows(TextTable table, LockPage page) {
        for (var lock : page.locks()) {
            var first = lock.holders().stream().findFirst();
            var more = lock.holders().size() > 1 ? " and " + (lock.holders().size() - 1) + " more" : "";
            table.row(
                    lock.lock(),
                    lock.mode(),
                    first.map(hold -> hold.session() + more + kept(hold)),
                    first.flatMap(Hold::grantedAt).map(Age::since),
                    lock.waiting().size(),
                    lock.fencingToken());
        }
    }

    /** Says until when a hold lasts that has an end time. */
    private static String kept(Hold hold) {
        var done = hold.released().orElse(false) ? "released, " : "";
        return hold.keptUntil().map(end -> " (" + done + Age.until(end) + " left)").orElse("");
    }

    @Override
    Optional<String> next(LockPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No lock is held, and nobody waits for one.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        var reply = instance.get("/v1/locks/" + encoded(one), WITHIN);
        var lock = reply.as(Lock.class);
        var delay = isJson() || !lock.holders().isEmpty() ? "" : delayNote(one);
        print(reply.json(), () -> {
            var table = new TextTable("SESSION", "STATE", "MODE", "FOR", "FENCING TOKEN", "HOLD");
            lock.holders().forEach(hold -> table.row(
                    hold.session(),
                    TextTable.text(hold.state()) + kept(hold),
                    hold.mode(),
                    hold.grantedAt().map(Age::since),
                    hold.fencingToken(),
                    hold.hold()));
            lock.waiting().forEach(hold -> table.row(hold.session(), "waiting", hold.mode(), "-", "-", hold.hold()));
            var nobody = "Nobody holds the lock " + one + ", and nobody waits for it.\n";
            return (table.isEmpty() ? nobody : table.fitting(terminal())) + delay;
        });
    }

    /** The note about a running lock delay. The API shows the delay only in the lock's explanation. */
    private String delayNote(String lock) throws IOException {
        return readForHint("/v1/locks/" + encoded(lock) + "/explanation", Explanation.class)
                .filter(why -> why.reasons().stream().anyMatch(reason -> reason.code().equals("lock-delay")))
                .map(why -> "\n%s\nFor details, use synod why lock %s.\n"
                        .formatted(Terminal.printable(why.answer()), lock))
                .orElse("");
    }

    /** Breaks a lock. */
    @Command(
            name = "break",
            description = {
                "Takes a lock away from its holders. The next client that waits gets it.",
                "",
                "Their sessions go on, and so may the programs: only the fencing token then prevents their writes."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:nobody holds it",
                " 1:no holder has the fencing token; nothing was changed",
                "69:no instance answered; look who holds it before you try again",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod locks break ledger --reason 'its holder hangs'"})
    static final class Break extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "LOCK", description = "the lock")
        private String lock = "";

        @Option(
                names = "--fencing-token",
                paramLabel = "NUMBER",
                description = "only if a holder has this token; then a repeat spares the next holder")
        private Optional<Long> token = Optional.empty();

        @Mixin
        private ReasonOption reason = new ReasonOption();

        @Override
        public Integer call() throws IOException {
            var path = "/v1/locks/" + encoded(lock);
            boolean wasFree = token.isEmpty()
                    && readForHint(path, Lock.class).filter(shown -> shown.holders().isEmpty()).isPresent();
            var condition = token.map(number -> "&fencingToken=" + number).orElse("");
            var reply = instance().delete(path + "?reason=" + encoded(reason.text()) + condition, WITHIN);
            if (token.isPresent() && reply.status() == ProblemType.STALE_FENCING_TOKEN.status()) {
                out().println("Nothing was broken: no holder of " + lock + " has the fencing token " + token.get()
                        + ".\nsynod locks " + lock + " shows who holds it now.");
                return 1;
            }
            reply.orRefuse();
            out().println(wasFree
                    ? "Nobody held the lock " + lock + ". If it had a lock delay, that is over now.\n"
                            + "Is its name right? synod locks lists those that are held."
                    : "Broke the lock " + lock + ".");
            return 0;
        }
    }
}

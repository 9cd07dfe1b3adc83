package dev.synod.server.cli.command;

import dev.synod.api.Session;
import dev.synod.api.SessionPage;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.output.TextTable;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the sessions, which are client processes as the cluster sees them; ends one. */
@Command(
        name = "sessions",
        description = {
            "Shows the open sessions: one for each client process, with the number of its locks and elections.",
            "",
            "With the id of a session, it shows what the session holds. If a session is not renewed within its TTL, it "
                    + "ends, and others get what it held."
        },
        synopsisSubcommandLabel = "[end]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod sessions billing-0@1042",
            "  synod sessions end billing-0@1042 --reason 'this process hangs'"
        },
        subcommands = SessionsCommand.End.class)
public final class SessionsCommand extends ListingCommand<SessionPage> {

    SessionsCommand() {
        super("sessions", SessionPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("SESSION", "OPEN FOR", "TTL", "LOCKS", "ELECTIONS");
    }

    @Override
    void addRows(TextTable table, SessionPage page) {
        page.sessions().forEach(session -> table.row(
                session.id(),
                Age.since(session.openedAt()),
                session.ttl(),
                session.holds().size(),
                session.candidacies().size()));
    }

    @Override
    Optional<String> next(SessionPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No session is open.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        print(instance.get("/v1/sessions/" + encoded(one), WITHIN), Session.class, session -> {
            var held = new TextTable("KIND", "NAME", "AS");
            session.holds().forEach(hold -> held.row("lock", hold.lock(), hold.hold()));
            session.candidacies().forEach(stood -> held.row("election", stood.election(), stood.candidate()));
            var about = new StringBuilder("session " + one + ", open for " + Age.since(session.openedAt())
                    + ", ends " + session.ttl() + " after its last renewal\n");
            session.metadata().forEach((key, value) ->
                    about.append(Terminal.printable(key + ": " + value)).append('\n'));
            return about + "\n" + (held.isEmpty() ? "It has no locks and no candidates.\n" : held.fitting(terminal()));
        });
    }

    /** Ends a session. */
    @Command(
            name = "end",
            description = {
                "Ends a session, and releases everything that it held.",
                "",
                "Its process notices that at its next request. Until then, only fencing tokens prevent its writes."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:the session has ended",
                " 1:the cluster knows no such session",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod sessions end billing-0@1042 --reason 'this process hangs'"})
    static final class End extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "SESSION", description = "id of the session")
        private String session = "";

        @Mixin
        private ReasonOption reason = new ReasonOption();

        @Override
        public Integer call() throws IOException {
            var path = "/v1/sessions/" + encoded(session);
            var before = readForHint(path); // the DELETE succeeds for any id
            instance().delete(path + "?reason=" + encoded(reason.text()), WITHIN).orRefuse();
            var problem = before.flatMap(HttpReply::problem).orElse("");
            if (before.filter(HttpReply::ok).isPresent()) {
                out().println("ended: " + session);
            } else if (before.filter(reply -> reply.json().path("endedPosition").isNumber()).isPresent()) {
                out().println("already ended: " + session);
            } else if (problem.equals("no-such-session") || problem.equals("session-expired")) {
                // Without a position, session-expired is the answer for any old id, also for a mistyped one.
                err().println("synod: the cluster knows no session " + session
                        + ". Is its id right? synod sessions lists those that are open.");
                return ExitCode.FAILED;
            } else {
                out().println("Session " + session + " is not open now. The instance did not say whether it was open.");
            }
            return 0;
        }
    }
}

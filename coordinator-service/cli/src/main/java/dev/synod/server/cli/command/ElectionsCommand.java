package dev.synod.server.cli.command;

import dev.synod.api.Candidate;
import dev.synod.api.Election;
import dev.synod.api.ElectionPage;
import dev.synod.api.TransferLeadRequest;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows who leads; makes another candidate the leader. */
@Command(
        name = "elections",
        description = {
            "Shows the elections that have candidates, and who leads.",
            "",
            "With a name, it shows the candidates of this election."
        },
        synopsisSubcommandLabel = "[transfer]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod elections reports",
            "  synod elections transfer reports billing-1 --reason 'billing-0 gets an update'",
            "  synod why election reports"
        },
        subcommands = ElectionsCommand.Transfer.class)
public final class ElectionsCommand extends ListingCommand<ElectionPage> {

    ElectionsCommand() {
        super("elections", ElectionPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("ELECTION", "LEADER", "SESSION", "TERM", "CANDIDATES", "VALUE");
    }

    @Override
    void addRows(TextTable table, ElectionPage page) {
        page.elections().forEach(election -> table.row(
                election.election(),
                election.leader().map(Candidate::candidate),
                election.leader().map(Candidate::session),
                election.term(),
                election.candidates().size(),
                election.leader().map(Candidate::value)));
    }

    @Override
    Optional<String> next(ElectionPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No election has candidates.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        print(instance.get("/v1/elections/" + encoded(one), WITHIN), Election.class, election -> {
            var table = new TextTable("CANDIDATE", "STATE", "SESSION", "PRIORITY", "TERM", "VALUE");
            election.candidates().forEach(candidate -> table.row(
                    candidate.candidate(),
                    candidate.state(),
                    candidate.session(),
                    candidate.priority(),
                    candidate.term(),
                    candidate.value()));
            return table.isEmpty()
                    ? "The election " + one + " has no candidates, so nobody leads.\n"
                    : table.fitting(terminal());
        });
    }

    /** Makes another candidate the leader. */
    @Command(
            name = "transfer",
            description = "Makes another candidate the leader. The old leader remains a candidate.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:the candidate leads",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod elections transfer reports billing-1 --reason 'billing-0 gets an update'"})
    static final class Transfer extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "ELECTION", description = "the election")
        private String election = "";

        @Parameters(index = "1", paramLabel = "CANDIDATE", description = "the new leader")
        private String candidate = "";

        @Mixin
        private ReasonOption reason = new ReasonOption();

        @Override
        public Integer call() throws IOException {
            var body = new TransferLeadRequest(Optional.of(candidate), Optional.of(reason.text()));
            instance().post("/v1/elections/" + encoded(election) + "/transfer", body, WITHIN).orRefuse();
            out().println(candidate + " leads " + election);
            return 0;
        }
    }
}

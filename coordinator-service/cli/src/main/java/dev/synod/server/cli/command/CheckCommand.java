package dev.synod.server.cli.command;

import dev.synod.api.Members;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Waits until the given nodes vote. */
@Command(
        name = "check",
        description = "Waits until the nodes at these addresses vote, as the node of --url sees it. It changes "
                + "nothing. Run it before you stop a voter.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:these nodes vote", "77:they do not; the message says why"})
final class CheckCommand extends MembersGoalCommand {

    private static final List<String> VOTING = List.of("presiding", "following");

    @Option(names = "--only", description = "also waits until no other node is a member, and no change is in progress")
    private boolean only;

    @Override
    Step step(InstanceClient instance, HttpReply reply, List<String> addresses) throws IOException {
        var members = reply.as(Members.class);
        var obstacles = new ArrayList<String>();
        var missing = new ArrayList<>(addresses);
        for (var member : members.members()) {
            var address = member.address();
            missing.removeIf(address::equals);
            if (!addresses.contains(address)) {
                if (only) {
                    obstacles.add(address + " is a member too");
                }
            } else if (!member.role().equals("voter") || !VOTING.contains(member.state())) {
                obstacles.add(address + " does not vote (" + member.state() + ")");
            }
        }
        missing.forEach(address -> obstacles.add(address + " is not a member"));
        if (only && obstacles.isEmpty() && !members.changes().isEmpty()) {
            obstacles.add("a change of the members is in progress");
        }
        return obstacles.isEmpty() ? new Step.Settled(reply) : new Step.Unsettled(String.join("; ", obstacles));
    }
}

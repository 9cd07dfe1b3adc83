package dev.synod.server.cli.command;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Base of the verbs that look at the members again and again, until the named nodes are as the verb wants them. */
abstract class MembersGoalCommand extends InstanceCommand {

    static final String MEMBERS = "/v1/cluster/members";
    static final Duration WITHIN = Duration.ofSeconds(15);

    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[\\w.-]+):[0-9]{1,5}");
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** The pause grows while nothing changes, since the cluster publishes an event for each request that it refuses. */
    private static final int MOST_PAUSES = 12;

    @Parameters(arity = "1..*", paramLabel = "HOST:PORT", description = "synod.peer.advertised of each node")
    private List<String> addresses = List.of();

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "time limit (default ${DEFAULT-VALUE})")
    private Duration within = Duration.ZERO;

    /** The result of one look at the members. */
    sealed interface Step {

        record Settled(HttpReply members) implements Step {}

        /** The node that is asked is removed. It may end, or learn of further changes late. */
        record Left(boolean wasLastChange) implements Step {}

        record Unsettled(String why) implements Step {}
    }

    @Override
    public final Integer call() {
        for (var address : addresses) {
            if (!ADDRESS.matcher(address).matches()) {
                throw new ParameterException(
                        spec().commandLine(), "'" + address + "' is not an address. Write for example synod-0:7172");
            }
        }
        long start = System.nanoTime();
        String told = "";
        int pauses = 0;
        while (true) {
            switch (step()) {
                case Step.Settled(var members) -> {
                    return MembersCommand.show(members, out());
                }
                case Step.Left(var wasLastChange) -> {
                    return left(wasLastChange);
                }
                case Step.Unsettled(var why) -> {
                    if (!why.equals(told)) {
                        err().println("synod: " + why);
                        pauses = 0;
                    }
                    pauses = Math.min(pauses + 1, MOST_PAUSES);
                    told = why;
                }
            }
            if (System.nanoTime() - start > within.toNanos()) {
                err().println("synod: not settled within " + within.toSeconds() + "s");
                return ExitCode.REFUSED;
            }
            LockSupport.parkNanos(pauses * PAUSE.toNanos());
        }
    }

    private int left(boolean wasLastChange) {
        if (wasLastChange) {
            out().println("Settled. The node of --url is removed: ask another one for the members.");
            return 0;
        }
        err().println("synod: the node of --url did not vote, and is removed. Run this again with another --url");
        return ExitCode.REFUSED;
    }

    private Step step() {
        try {
            var reply = instance().get(MEMBERS, WITHIN);
            if (!reply.ok()) {
                return new Step.Unsettled(reply.summary());
            }
            // Without a president, any member may seem down, and the list may be old.
            return reply.json().path("members").valueStream().anyMatch(MembersGoalCommand::presides)
                    ? step(instance(), reply, addresses)
                    : new Step.Unsettled("waiting for a president");
        } catch (IOException unanswered) {
            return new Step.Unsettled(String.valueOf(unanswered.getMessage()));
        }
    }

    /** Judges the members of a cluster that has a president, and may begin one change. */
    abstract Step step(InstanceClient instance, HttpReply reply, List<String> addresses) throws IOException;

    private static boolean presides(JsonNode member) {
        return member.path("state").asString().equals("presiding");
    }
}

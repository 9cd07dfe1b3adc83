package dev.synod.node.port;

import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.TraceListener;
import dev.synod.paxos.TraceListener.TraceEvent;
import dev.synod.paxos.Vote;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Writes the protocol steps of a node as lines of JSON. */
public final class TraceWriter implements TraceListener {

    private final NodeId node;
    private final LongSupplier clock;
    private final Consumer<String> lines;

    /**
     * Creates the writer for {@code node}.
     *
     * @param clock nanoseconds; nodes whose traces are merged need the same origin
     */
    public TraceWriter(NodeId node, LongSupplier clock, Consumer<String> lines) {
        this.node = node;
        this.clock = clock;
        this.lines = lines;
    }

    /** Returns the first line of a trace. */
    public static String begin(int alpha, Collection<NodeId> voters) {
        return "{\"action\":\"Begin\",\"alpha\":" + alpha + ",\"voters\":" + numbers(voters) + "}";
    }

    @Override
    public void durable() {
        write("Durable", "");
    }

    @Override
    public void onEvent(TraceEvent event) {
        switch (event) {
            case TraceEvent.Prepare(Ballot ballot, Slot known) -> write("Prepare", ballot(ballot) + through(known));
            case TraceEvent.Promise(Ballot ballot, Slot known, Collection<Vote> votes) ->
                write("Promise", ballot(ballot) + through(known) + votes(votes));
            case TraceEvent.Preside(Ballot ballot, Slot known, Collection<NodeId> by) ->
                write("Preside", ballot(ballot) + through(known) + ",\"by\":" + numbers(by));
            case TraceEvent.Propose(Ballot ballot, Slot slot, var decrees) ->
                write("Propose", ballot(ballot) + slot(slot) + decrees(decrees));
            case TraceEvent.Vote(Ballot ballot, Slot slot, var decrees) ->
                write("Vote", ballot(ballot) + slot(slot) + decrees(decrees));
            case TraceEvent.AnswerKnown(Ballot ballot, Slot slot, Slot through) ->
                write("AnswerKnown", ballot(ballot) + slot(slot) + ",\"through\":" + through);
            case TraceEvent.Choose(Ballot ballot, Slot slot, var decrees) ->
                write("Choose", ballot(ballot) + slot(slot) + decrees(decrees));
            case TraceEvent.Learn(Ballot ballot, Slot slot, var decrees) ->
                write("Learn", ballot(ballot) + slot(slot) + decrees(decrees));
            case TraceEvent.CatchUp(Slot slot, var decrees) -> write("CatchUp", slot(slot) + decrees(decrees));
            case TraceEvent.Install(Slot slot) -> write("Install", slot(slot));
            case TraceEvent.Truncate(Slot slot) -> write("Truncate", slot(slot));
            case TraceEvent.Restart(Ballot promised, Slot known, Slot snapshot, Collection<Vote> votes) ->
                write("Restart", ",\"promised\":" + text(promised.round() == 0 ? "0.0" : promised.toString())
                        + through(known) + ",\"snapshot\":" + snapshot + votes(votes));
            case TraceEvent.StepDown() -> write("StepDown", "");
        }
    }

    private void write(String action, String fields) {
        var head = "{\"node\":" + node + ",\"at\":" + clock.getAsLong();
        lines.accept(head + ",\"action\":" + text(action) + fields + "}");
    }

    private static String ballot(Ballot ballot) {
        return ",\"ballot\":" + text(ballot.toString());
    }

    private static String through(Slot known) {
        return ",\"chosenThrough\":" + known;
    }

    private static String slot(Slot slot) {
        return ",\"slot\":" + slot;
    }

    private static String decrees(Collection<Decree> decrees) {
        return ",\"decrees\":" + decrees.stream().map(TraceWriter::decree).collect(Collectors.joining(",", "[", "]"));
    }

    private static String votes(Collection<Vote> votes) {
        return ",\"votes\":"
                + votes.stream()
                        .map(vote -> "{\"slot\":" + vote.slot() + ballot(vote.ballot()) + ",\"decree\":"
                                + decree(vote.decree()) + "}")
                        .collect(Collectors.joining(",", "[", "]"));
    }

    private static String decree(Decree decree) {
        return text(switch (decree) {
            case Decree.NoOp gap -> "no-op";
            case Decree.Opened opening -> opening.toString();
            case Decree.Reconfigured change -> change.configuration().voters().nodes().stream()
                    .map(NodeId::toString)
                    .collect(Collectors.joining(",", "configuration ", ""));
            case Decree.Payload payload -> Long.toHexString(digest(payload.bytes()));
        });
    }

    /** FNV-1a. Different payloads almost certainly have different digests. */
    private static long digest(byte[] bytes) {
        long digest = 0xCBF29CE484222325L;
        for (byte one : bytes) {
            digest = (digest ^ (one & 0xFF)) * 0x100000001B3L;
        }
        return digest;
    }

    private static String numbers(Collection<NodeId> nodes) {
        return nodes.stream().sorted().map(NodeId::toString).collect(Collectors.joining(",", "[", "]"));
    }

    /** Quotes a text. None of these texts has characters that JSON must escape. */
    private static String text(String text) {
        return '"' + text + '"';
    }
}

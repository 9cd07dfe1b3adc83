package dev.synod.node.port;

import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Member;
import dev.synod.paxos.Message;
import dev.synod.paxos.Vote;

/** Estimates how many bytes a message takes, in memory and on the wire. The estimate is never much too low. */
public final class MessageSize {

    /** Bytes of a small message, and of each part of a large one without its payload. */
    private static final long EACH = 64;

    private MessageSize() {}

    public static long of(PeerMessage message) {
        return switch (message) {
            case PeerMessage.Consensus(Message.Accept accept) -> of(accept.decrees());
            case PeerMessage.Consensus(Message.Chosen chosen) -> of(chosen.decrees());
            case PeerMessage.Consensus(Message.Promise promise) -> of(promise);
            case PeerMessage.Consensus(Message.TellFounded told) ->
                EACH + told.founded().map(founded -> of(founded.initial())).orElse(0L);
            case PeerMessage.Consensus small -> EACH;
            case PeerMessage.Forward forward -> of(forward);
            case PeerMessage.Overloaded overloaded -> EACH * (1 + overloaded.numbers().size());
            case PeerMessage.AskPosition ask -> EACH * (1 + 4L * ask.renewals().size());
            case PeerMessage.ReadFrom answer -> EACH * (1 + 4L * answer.postponed().size());
            case PeerMessage.Follow follow ->
                EACH + follow.address().map(MessageSize::of).orElse(0L) + of(follow.levels());
            case PeerMessage.Elsewhere elsewhere -> of(elsewhere);
            case PeerMessage.PresidentNews news -> EACH;
            case PeerMessage.StateDiffers differs -> EACH;
            case PeerMessage.Report report -> EACH + of(report.levels());
            case PeerMessage.Relayed relayed -> EACH + of(relayed.message());
            case PeerMessage.AskPart ask -> EACH;
            case PeerMessage.Part part -> EACH + part.bytes().length;
            case PeerMessage.AskAdmin moved -> EACH + of(moved.request());
            case PeerMessage.AdminAnswer ruled -> EACH + of(ruled.decision());
        };
    }

    private static long of(PeerMessage.Elsewhere elsewhere) {
        long bytes = EACH;
        for (String address : elsewhere.sources().values()) {
            bytes += EACH + of(address);
        }
        return bytes;
    }

    private static long of(SupportedLevels levels) {
        return EACH * (1L + levels.older().size());
    }

    private static long of(AdminDecision decision) {
        return switch (decision) {
            case AdminDecision.Declined(String reason) -> of(reason);
            case AdminDecision.Accepted(int level, var leftBehind) -> EACH * (long) leftBehind.size();
        };
    }

    private static long of(AdminRequest wanted) {
        return switch (wanted) {
            case AdminRequest.Add add -> of(add.address());
            case AdminRequest.Remove remove -> 0;
            case AdminRequest.Replace replace -> of(replace.address());
            case AdminRequest.Transfer transfer -> 0;
            case AdminRequest.Upgrade upgrade -> 0;
        };
    }

    /** Assumes three bytes for every character. */
    private static long of(String text) {
        return 3L * text.length();
    }

    private static long of(Iterable<Decree> decrees) {
        long bytes = EACH;
        for (Decree decree : decrees) {
            bytes += EACH + of(decree);
        }
        return bytes;
    }

    private static long of(Decree decree) {
        return switch (decree) {
            case Decree.NoOp gap -> 0;
            case Decree.Opened opening -> 0;
            case Decree.Reconfigured(Configuration configuration) -> of(configuration);
            case Decree.Payload payload -> payload.size();
        };
    }

    private static long of(Configuration configuration) {
        long bytes = Integer.BYTES * (long) configuration.removed().size();
        for (Member member : configuration.members().values()) {
            bytes += EACH + of(member.address());
        }
        return bytes;
    }

    private static long of(Message.Promise promise) {
        long bytes = EACH;
        for (Vote vote : promise.votes()) {
            bytes += EACH + of(vote.decree());
        }
        return bytes;
    }

    private static long of(PeerMessage.Forward forward) {
        long bytes = EACH;
        for (PeerMessage.Forwarded command : forward.commands()) {
            bytes += EACH + command.payload().size();
        }
        return bytes;
    }
}

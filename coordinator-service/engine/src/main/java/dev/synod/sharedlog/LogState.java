package dev.synod.sharedlog;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.coordination.state.CoordinationState.DueWork;
import dev.synod.node.port.Snapshot;
import dev.synod.node.request.AppliedState;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import dev.synod.sharedlog.LogStore.Row;
import dev.synod.sharedlog.LogStore.RowId;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What follows from the rows of the log, and so is the same in every replica: the coordination state, and what decides
 * whether an entry is void. It has no clock and does no I/O.
 *
 * <pre>
 * snapshot = level weight frozen row, sealed (1) contents
 * contents = digest (8) count (session, row of its last renewal)* coordination state
 * </pre>
 *
 * <p>Spec: {@code SharedLog.tla}, operator Apply.
 */
final class LogState {

    /** Every replica has the state on the heap of an application. */
    private static final long MEMORY_LIMIT = 16L << 20;

    /** A row weighs one more for each so many bytes. */
    private static final int BYTES_OF_WEIGHT = 4_096;

    /** Hears what the entries of a row do. */
    interface Listener {

        /** The command that is this entry of the row, counted from 0, is applied. */
        void applied(int entry, Command command, ApplyResult result);

        void renewed(SessionId session);

        /** The state has begun again, or is that of another replica. */
        void begun();
    }

    private final AppliedState state = new AppliedState(() -> new Slot(position().number()));

    /** The number of the row that has last renewed each open session. */
    private final SortedMap<SessionId, Long> renewals = new TreeMap<>();

    private RowId last = RowId.ORIGIN;
    private int level;
    private long weight;
    private long digest;
    private OptionalLong frozenAt = OptionalLong.empty();
    private boolean isSealed;

    AppliedState state() {
        return state;
    }

    Position position() {
        return state.whole().applied();
    }

    /** The last applied row. */
    RowId last() {
        return last;
    }

    /** The feature level; 0 in a new log. */
    int level() {
        return level;
    }

    /** Whether this release cannot apply the rows that follow. */
    boolean isTooNew() {
        return level > FeatureLevel.NEWEST;
    }

    /** About how much work it is to apply all rows so far, in small rows. */
    long weight() {
        return weight;
    }

    /** A checksum of all outcomes so far. */
    long digest() {
        return digest;
    }

    boolean isFrozen() {
        return frozenAt.isPresent();
    }

    boolean isSealed() {
        return isSealed;
    }

    /** Whether the state has begun after this position. */
    boolean hasBegunAfter(Position lost) {
        return position().isAfter(Position.ZERO) && state.firstPositions().first() > lost.number();
    }

    /** The highest position so far. The state has not begun after it. */
    Position reached() {
        return new Position(Math.max(position().number(), state.firstPositions().first()));
    }

    /** The sessions that are open. */
    Set<SessionId> sessions() {
        return renewals.keySet();
    }

    /** Applies the row after {@link #last}. */
    void apply(Row row, Listener listener) {
        last = row.id();
        weight += 1 + row.entries().length / BYTES_OF_WEIGHT;
        var entries = RowEntry.decode(row.entries());
        if (!isFrozen() && !isSealed) {
            state.whole().rowWritten(timeOf(row));
        }
        for (int i = 0; i < entries.size() && !isSealed; i++) {
            var entry = entries.get(i);
            if (isFrozen() != entry instanceof RowEntry.Adopt) {
                continue;
            }
            switch (entry) {
                case RowEntry.OfCommand(var envelope) -> apply(CommandEnvelope.decode(envelope), row, i, listener);
                case RowEntry.Renewal(var session) -> renew(session, listener);
                case RowEntry.Expiry(var session) -> expire(session, row, i, listener);
                case RowEntry.RaiseLevel(int higher) -> level = Math.max(level, higher);
                case RowEntry.Begin(var lost) -> begin(lost, DueWork.DROPPED, row, listener);
                case RowEntry.Resume(var lost) -> begin(lost, DueWork.KEPT, row, listener);
                case RowEntry.Freeze freeze -> frozenAt = OptionalLong.of(last.number());
                case RowEntry.Adopt(byte[] contents) -> adopt(contents, row, listener);
                case RowEntry.Seal seal -> {
                    isSealed = true;
                    state.whole().logSealed();
                }
            }
        }
    }

    private void expire(SessionId session, Row row, int entry, Listener listener) {
        Long renewedIn = renewals.get(session);
        if (renewedIn != null && renewedIn <= row.seen()) {
            apply(RowEntry.OfCommand.envelope(new Command.ExpireSession(session)), row, entry, listener);
        }
    }

    private void apply(CommandEnvelope written, Row row, int entry, Listener listener) {
        var envelope = new CommandEnvelope(level, written.id(), timeOf(row), written.command())
                .knowingAtMost(state.highestLamport());
        var result = state.apply(new Position(Math.max(position().number() + 1, row.at())), envelope);
        for (var change : result.changes()) {
            if (change instanceof StateChange.SessionBegan began) {
                renewals.put(began.session(), last.number());
            } else if (change instanceof StateChange.SessionOver over) {
                renewals.remove(over.session());
            }
        }
        // The name of an outcome is part of the format: all else about it differs between two JVMs or releases.
        digest = 31 * digest + result.outcome().getClass().getSimpleName().hashCode();
        digest = 31 * digest + result.changes().size();
        digest = 31 * digest + state.memory().used();
        listener.applied(entry, envelope.command(), result);
    }

    /** The wall-clock time of a row's commands. It is the database's, so the replicas' clocks do not matter. */
    static Instant timeOf(Row row) {
        return Instant.ofEpochMilli(row.at() / 1_000);
    }

    private void renew(SessionId session, Listener listener) {
        if (renewals.containsKey(session) && !state.whole().isOfBackup(session)) {
            renewals.put(session, last.number());
            listener.renewed(session);
        }
    }

    private void begin(Position lost, DueWork work, Row row, Listener listener) {
        if (hasBegunAfter(lost)) {
            return;
        }
        boolean isFounding = position().equals(Position.ZERO);
        // The position before the first is no command's either.
        state.begin(new Slot(Math.max(Math.max(position().number(), lost.number()) + 2, row.at())), work);
        renewals.replaceAll((session, before) -> last.number()); // the lost rows may have renewed any of them
        if (isFounding) {
            var limit = RowEntry.OfCommand.envelope(new Command.SetMemoryLimit(MEMORY_LIMIT));
            state.apply(new Position(position().number() + 1), limit);
        }
        listener.begun();
    }

    private void adopt(byte[] contents, Row row, Listener listener) {
        if (row.seen() >= frozenAt.orElseThrow()) {
            frozenAt = OptionalLong.empty();
            readContents(new Reader(ByteBuffer.wrap(contents)));
            begin(reached(), level >= FeatureLevel.LEVEL_13 ? DueWork.KEPT : DueWork.DROPPED, row, listener);
        }
    }

    /** The state for {@link RowEntry.Adopt}. */
    byte[] contents() {
        return writeContents(new Writer()).bytes();
    }

    StoredSnapshot snapshot() {
        var out = new Writer().number(level).number(weight).number(frozenAt.orElse(0)).tag(isSealed ? 1 : 0);
        return new StoredSnapshot(last, writeContents(out).bytes());
    }

    /** Replaces everything with a snapshot, or else with the state of a new log. */
    void load(Optional<StoredSnapshot> snapshot) {
        var stored = snapshot.orElseGet(() -> new LogState().snapshot());
        var in = new Reader(ByteBuffer.wrap(stored.state()));
        last = stored.through();
        level = in.count();
        if (!isTooNew()) {
            weight = in.number();
            long frozen = in.number();
            frozenAt = frozen == 0 ? OptionalLong.empty() : OptionalLong.of(frozen);
            isSealed = in.flag("the seal");
            readContents(in);
        }
    }

    private Writer writeContents(Writer out) {
        out.bits(digest).number(renewals.size());
        renewals.forEach((session, row) -> {
            Parts.write(session, out);
            out.number(row);
        });
        return out.block(state.whole().write());
    }

    private void readContents(Reader in) {
        digest = in.bits();
        renewals.clear();
        for (int left = in.count(); left > 0; left--) {
            renewals.put(Parts.session(in), in.number());
        }
        state.replace(CoordinationState.read(ByteBuffer.wrap(in.block())));
        in.end();
    }

    /** The state as the backup of a cluster. Its one member stands for the log, so that backups tell whose they are. */
    Snapshot backup() {
        var through = new Slot(position().number());
        var member = Member.voter("database", new DiskId(state.firstPositions().oldest()));
        var members = new Configuration(level, new TreeMap<>(Map.of(new NodeId(1), member)), new TreeSet<>());
        var metadata = new SnapshotMetadata(through, Ballot.ZERO, new TreeMap<>(Map.of(through.next(), members)));
        return new Snapshot(through, SnapshotCodec.encode(new SnapshotContents(metadata, state.whole())));
    }
}

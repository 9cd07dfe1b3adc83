package dev.synod.server.wiring;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.RunCodec;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.coordination.state.Quotas;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The converter for backups of the build d9be332, which came before release 0.1.0.
 *
 * <p>Such a backup has the same first bytes as a later one, but its configurations have no feature level, and its
 * state has another layout. This class writes the state again in version 2, which every release reads and checks.
 */
final class EarlyBackup {

    private static final byte[] BEGINNING = "SYNODSNP\0\0\0\1".getBytes(StandardCharsets.US_ASCII);

    /** The first byte of the state, before and after it is converted. */
    private static final int VERSION = 2;

    /** How many numbers the limits of such a state have. No setting could change them. */
    private static final int QUOTAS = 18;

    /** How many characters a state allows for the contexts of removed locks, for each that it may remember. */
    private static final long CHARACTERS_EACH = 40;

    private final Reader in;
    private final Writer out = new Writer();

    // The new layout has these two before the old one tells them. So a state is converted twice.
    private long forgottenSessions;
    private int longestContext = CausalContext.MOST_CHARACTERS;

    private EarlyBackup(ByteBuffer state) {
        in = new Reader(state);
    }

    /**
     * Returns what a backup of that build has; empty if these bytes are no whole one.
     *
     * @throws IllegalArgumentException if they are one, but its state contradicts itself
     */
    static Optional<SnapshotContents> convert(byte[] backup) {
        var buffer = ByteBuffer.wrap(backup);
        return metadata(buffer).map(metadata -> {
            var first = new EarlyBackup(buffer);
            first.state();
            var second = new EarlyBackup(buffer);
            second.forgottenSessions = first.forgottenSessions;
            second.longestContext = first.longestContext;
            return new SnapshotContents(metadata, CoordinationState.read(ByteBuffer.wrap(second.state())));
        });
    }

    // ---- around the state

    /** Leaves only the state in the buffer. The level is the newest, since only this release can restore the file. */
    private static Optional<SnapshotMetadata> metadata(ByteBuffer buffer) {
        int end = buffer.limit() - Integer.BYTES;
        if (end < BEGINNING.length || !buffer.slice(0, BEGINNING.length).equals(ByteBuffer.wrap(BEGINNING))) {
            return Optional.empty();
        }
        var checksum = new CRC32C();
        checksum.update(buffer.slice(0, end));
        if (buffer.getInt(end) != (int) checksum.getValue()) {
            return Optional.empty();
        }
        try {
            var through = new Slot(buffer.limit(end).position(BEGINNING.length).getLong());
            var opened = new Ballot(buffer.getLong(), new NodeId(buffer.getInt()));
            var configurations = new TreeMap<Slot, Configuration>();
            for (int left = buffer.getInt(); left > 0; left--) {
                var first = new Slot(buffer.getLong());
                configurations.put(first, Configuration.founding(members(buffer)).raisedTo(FeatureLevel.NEWEST));
            }
            return buffer.getInt() == buffer.remaining()
                    ? Optional.of(new SnapshotMetadata(through, opened, configurations))
                    : Optional.empty();
        } catch (BufferUnderflowException | IllegalArgumentException ofALaterBuild) {
            return Optional.empty();
        }
    }

    /** Skips the members' parts and the removed ids: a restore names new members. */
    private static SortedMap<NodeId, String> members(ByteBuffer buffer) {
        int end = buffer.getInt() + buffer.position();
        buffer.get(); // the version
        var members = new TreeMap<NodeId, String>();
        for (int left = buffer.getInt(); left > 0; left--) {
            var node = new NodeId(buffer.getInt());
            buffer.position(buffer.position() + Byte.BYTES + Integer.BYTES);
            byte[] address = new byte[Short.toUnsignedInt(buffer.getShort())];
            buffer.get(address);
            members.put(node, new String(address, StandardCharsets.UTF_8));
        }
        if ((long) Integer.BYTES * buffer.getInt() != end - buffer.position()) {
            throw new IllegalArgumentException("no configuration of that build");
        }
        buffer.position(end);
        return members;
    }

    // ---- the state: each method copies one part, and says what differs

    private byte[] state() {
        if (tag() != VERSION) {
            throw Reader.malformed("a state of another version than " + VERSION);
        }
        number();
        out.number(StateMeter.STANDARD);
        quotas();
        int sessions = each(this::session);
        out.number(forgottenSessions);
        each(this::endedSession);
        repeat(sessions, () -> each(this::hold));
        int locks = each(this::lock);
        int elections = elections(sessions);
        each(this::multiHold);
        each(this::job);
        out.tag(0).number(0).number(0); // no deleted job, no pause
        forgottenSessions = in.number();
        instant();
        topics();
        cursors();
        repeat(sessions, this::clockAndKeys);
        leftBehind(locks);
        leftBehind(elections);
        in.end();
        return out.bytes();
    }

    /** The standard limits, but no stored context is too long: to shorten one would change the events' order. */
    private void quotas() {
        repeat(QUOTAS, in::number);
        var all = Quotas.STANDARD;
        var locks = all.locks();
        var events = all.events();
        out.number(all.sessions().open()).number(all.sessions().ended()).number(all.sessions().owned());
        out.number(locks.holds()).number(locks.waiting()).number(locks.released());
        out.number(locks.holders()).number(locks.atOnce());
        out.number(all.elections().candidacies()).number(all.elections().candidates()).number(all.elections().idle());
        out.number(all.runs().jobs()).number(all.runs().runs());
        out.number(events.windowEvents()).number(events.windowBytes()).number(events.unarchivedBytes());
        out.number(events.topics()).number(events.cursors()).number(longestContext);
        out.number(events.keys()).number(events.released()).number(all.formerNames());
    }

    private void session() {
        sessionId();
        out.duration(in.duration()).texts(in.texts());
        purpose();
        out.tag(0); // no caller
        instant();
        each(() -> out.bits(in.bits())); // released holds
    }

    private void endedSession() {
        sessionId();
        number();
        purpose();
    }

    private void purpose() {
        switch (tag()) {
            case 1 -> optional(this::text); // of a client
            case 2, 3 -> repeat(2, this::text); // of a hold or a candidate
            default -> text(); // of a hold of several locks
        }
    }

    private void hold() {
        repeat(2, this::text);
        Parts.write(Parts.mode(in), out);
        out.duration(in.duration());
    }

    private void lock() {
        textAndNumber();
        optional(() -> out.number(in.number()).duration(in.duration())); // its delay
        each(() -> out.number(in.number()).number(in.number()).instant(in.instant())); // holders
        each(() -> {
            number();
            waiter();
        });
    }

    private void waiter() {
        out.bits(in.bits());
        Parts.write(Parts.waiting(in), out);
    }

    /** Returns how many have candidates. */
    private int elections(int sessions) {
        int count = each(() -> {
            textAndNumber();
            optional(this::text);
        });
        repeat(sessions, () -> each(() -> {
            repeat(3, this::text);
            out.integer(in.integer()).number(in.number());
        }));
        each(this::textAndNumber); // idle ones
        return count;
    }

    private void multiHold() {
        text();
        sessionId();
        each(this::text);
        optional(this::waiter);
    }

    /** Adds the position of the job's last change. */
    private void job() {
        var job = new JobName(text());
        optional(this::instant);
        var runs = new ArrayList<RunView>();
        repeat(in.count(), () -> runs.add(RunCodec.read(job, in)));
        out.number(runs.stream().mapToLong(EarlyBackup::lastChange).max().orElse(0)).number(runs.size());
        runs.forEach(run -> RunCodec.write(run, out));
    }

    private static long lastChange(RunView run) {
        return switch (run.state()) {
            case RunView.State.Claimed claimed -> run.claimed().number();
            case RunView.State.Finished finished -> finished.position().number();
            case RunView.State.Abandoned abandoned -> abandoned.position().number();
        };
    }

    private void topics() {
        repeat(3, this::number); // the window, and the events that the archive missed
        optional(this::number); // the archive's position
        repeat(2, this::number); // the lowest and the highest Lamport time
        each(() -> out.text(in.text()).number(in.number()).number(in.number()).tag(in.tag())); // publishers
        each(() -> {
            textAndNumber();
            int events = in.count();
            out.number(events).tag(0).number(0); // nothing waits to be trimmed or deleted
            repeat(events, this::event);
        });
        out.tag(0).number(0); // no deleted topic
    }

    private void event() {
        text();
        var stamp = context();
        Parts.writeShared(stamp.vector(), out.number(stamp.lamport().time()));
        text();
        optional(this::text);
        content();
        number();
        Parts.writeEvents(Parts.events(in), out);
        instant();
    }

    /** The numbers are those of {@code EventCodec}. */
    private void content() {
        int kind = tag();
        switch (kind) {
            case 1 -> out.block(in.block());
            case 2 -> {
                sessionId();
                out.duration(in.duration()).texts(in.texts()).instant(in.instant());
            }
            case 3 -> holdInEvent();
            case 4 -> candidateInEvent();
            case 5 -> out.number(in.number()).text(in.text()).tag(in.tag());
            case 6 -> repeat(2, this::number);
            case 7 -> number();
            case 8 -> RunCodec.write(RunCodec.read(new JobName(text()), in), out);
            case 9 -> Parts.write(Parts.adminRequest(in), out);
            case 10 -> textAndNumber();
            case 11 -> {
                text();
                optional(this::text);
                content();
            }
            default -> throw Reader.malformed("no content of an event has the number " + kind);
        }
    }

    private void holdInEvent() {
        repeat(2, this::text);
        sessionId();
        Parts.write(Parts.mode(in), out);
        boolean isHeld = tag() == 1;
        number();
        if (isHeld) {
            out.number(in.number()).instant(in.instant());
        }
        Parts.writeShared(context(), out);
    }

    private void candidateInEvent() {
        repeat(2, this::text);
        sessionId();
        out.text(in.text()).integer(in.integer());
        optional(this::number);
        Parts.writeShared(context(), out);
    }

    /** Sorts them by their names. */
    private void cursors() {
        record Cursor(String topic, String consumer, long sequence) {}
        var all = new ArrayList<Cursor>();
        repeat(in.count(), () -> all.add(new Cursor(in.text(), in.text(), in.number())));
        all.sort(Comparator.comparing(Cursor::topic).thenComparing(Cursor::consumer));
        out.number(all.size());
        all.forEach(cursor -> out.text(cursor.topic()).text(cursor.consumer()).number(cursor.sequence()));
    }

    private void clockAndKeys() {
        Parts.writeShared(context(), out);
        number();
        each(() -> out.text(in.text()).text(in.text()).number(in.number()).number(in.number()).bits(in.bits()));
    }

    /**
     * The contexts of so many locks or elections in use, and then those of removed ones. If the latter are too long
     * together, the oldest give way to a floor, as they do in a running cluster.
     */
    private void leftBehind(int inUse) {
        repeat(inUse, () -> Parts.writeShared(context(), out));
        var removed = new ArrayList<Map.Entry<String, CausalContext>>();
        repeat(in.count(), () -> removed.add(Map.entry(in.text(), context())));
        var distinct = new HashSet<CausalContext>();
        long free = CHARACTERS_EACH * Quotas.STANDARD.events().released();
        int oldest = removed.size();
        for (var entry : removed.reversed()) {
            free -= distinct.add(entry.getValue()) ? entry.getValue().vector().length() : 0;
            oldest -= free >= 0 ? 1 : 0;
        }
        removed.subList(0, oldest).replaceAll(entry -> Map.entry(entry.getKey(), entry.getValue().withoutProcesses()));
        for (var part : List.of(removed.subList(0, oldest), removed.subList(oldest, removed.size()))) {
            out.number(part.size());
            part.forEach(entry -> Parts.writeShared(entry.getValue(), out.text(entry.getKey())));
        }
    }

    /** Only reads: the new layout writes equal contexts and names once. */
    private CausalContext context() {
        var context = Parts.context(in);
        longestContext = Math.max(longestContext, context.vector().length());
        return context;
    }

    // ---- what both layouts write alike

    private int tag() {
        int tag = in.tag();
        out.tag(tag);
        return tag;
    }

    private void number() {
        out.number(in.number());
    }

    private String text() {
        String text = in.text();
        out.text(text);
        return text;
    }

    private void textAndNumber() {
        out.text(in.text()).number(in.number());
    }

    private void instant() {
        out.instant(in.instant());
    }

    private void sessionId() {
        Parts.write(Parts.session(in), out);
    }

    private void optional(Runnable part) {
        if (tag() != 0) {
            part.run();
        }
    }

    /** Copies a count and so many parts, and returns the count. */
    private int each(Runnable part) {
        int count = in.count();
        out.number(count);
        repeat(count, part);
        return count;
    }

    private static void repeat(int times, Runnable part) {
        for (int i = 0; i < times; i++) {
            part.run();
        }
    }
}

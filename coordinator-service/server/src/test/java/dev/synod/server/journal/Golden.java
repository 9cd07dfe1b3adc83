package dev.synod.server.journal;

import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.KnownChosen;
import dev.synod.paxos.Effect.Learned;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.FoundingAttempt;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.journal.file.JournalOptions;
import dev.synod.server.journal.storage.DiskStorage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the data directories in {@code golden/} were written with, each by the program of its day.
 *
 * <p>Argument of {@link #main}: a new directory, to be written by the program of today.
 */
final class Golden {

    private Golden() {}

    /** What was there before the snapshot, each in a batch of its own. The large one stretches its segment. */
    static List<Persist> earlier() {
        Ballot ballot = new Ballot(7, new NodeId(2));
        Ballot higher = new Ballot(8, new NodeId(3));
        return List.of(
                new Promised(ballot),
                new Voted(ballot, new Slot(1), List.of(new Decree.Opened(ballot), Decree.NO_OP, text("acquire"))),
                new KnownChosen(new Slot(2)),
                Desk.vote(4, 9000),
                new Learned(new Slot(3), List.of(text("release"), text(""))),
                new Promised(higher),
                new Voted(higher, new Slot(5), List.of(new Decree.Opened(higher))),
                Desk.vote(6, 700));
    }

    /** The memory that {@code journal-1} begins with, over {@link #snapshot}: a record of every kind. */
    static List<Persist> memory() {
        Ballot ballot = new Ballot(8, new NodeId(3));
        return List.of(
                new Founded(new Slot(1), configuration(), new FoundingAttempt(1, new DiskId(11))),
                new Promised(ballot),
                new KnownChosen(new Slot(40)),
                new Voted(ballot, new Slot(41), List.of(new Decree.Reconfigured(configuration()), text("acquire"))));
    }

    /** What was appended then, each in a batch of its own. */
    static List<Persist> appended() {
        Ballot ballot = new Ballot(9, new NodeId(1));
        return List.of(
                new Promised(ballot),
                new Learned(new Slot(43), List.of(Decree.NO_OP, new Decree.Reconfigured(configuration()))),
                new Voted(ballot, new Slot(45), List.of(new Decree.Opened(ballot), text("release"))),
                Desk.vote(47, 6000),
                Desk.vote(48, 900));
    }

    static Snapshot snapshot() {
        return Desk.snapshotOf(40, 700);
    }

    /** Writes what {@code journal-1} holds into a new journal, in two segments that are left. */
    static void write(FileJournal journal) {
        Desk.memoryOf(journal);
        earlier().forEach(journal::append);
        journal.sync();
        Desk.compact(journal, snapshot(), memory());
        for (Persist written : appended()) {
            journal.append(written);
            journal.sync();
        }
    }

    private static Configuration configuration() {
        SortedMap<NodeId, String> founders = new TreeMap<>();
        founders.put(new NodeId(1), "one:7172");
        founders.put(new NodeId(2), "");
        return new Configuration(FeatureLevel.FIRST, Configuration.founding(founders).members(), new TreeSet<>())
                .withDisk(new NodeId(2), new DiskId(22))
                .with(new NodeId(3), Member.joining("three:7172", Optional.of(new NodeId(2))))
                .with(new NodeId(4), Member.joining("four:7172", Optional.empty()))
                .without(new NodeId(1));
    }

    static Decree text(String text) {
        return new Decree.Payload(text.getBytes(StandardCharsets.UTF_8));
    }

    public static void main(String[] arguments) {
        JournalOptions means = new JournalOptions(new DiskStorage(), Runnable::run, Desk.SMALL);
        try (FileJournal journal = FileJournal.open(Path.of(arguments[0]), Desk.IDENTITY, means)) {
            write(journal);
        }
    }
}

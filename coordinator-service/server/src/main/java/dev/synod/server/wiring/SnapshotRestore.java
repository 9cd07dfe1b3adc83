package dev.synod.server.wiring;

import dev.synod.node.port.Snapshot;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founding;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import dev.synod.server.cli.command.SnapshotTools;
import dev.synod.server.journal.FileJournal;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Creates a new cluster's node from a snapshot of another cluster. */
public final class SnapshotRestore implements SnapshotTools {

    /** More than the metadata of any snapshot. */
    private static final int METADATA_BYTES = 1 << 20;

    @Override
    public long check(byte[] snapshot) throws Refusal {
        return read(snapshot, "the received file", "Take a new snapshot").through().number();
    }

    @Override
    public byte[] take(Log log) throws Refusal {
        return SharedLogBackup.take(log);
    }

    @Override
    public void checkReplacement(Path file, byte[] snapshot) throws Refusal {
        var saved = metadata(file);
        if (saved.isEmpty()) {
            return;
        }
        var taken = SnapshotCodec.metadata(snapshot).orElseThrow();
        if (Collections.disjoint(disks(saved.get()), disks(taken))) {
            throw new Refusal(file + " is the backup of another cluster, so nothing was saved: none of its voters is"
                    + " in this one. If this cluster has lost its data, restore that backup. Otherwise name another"
                    + " file, or move that one away");
        }
        if (saved.get().through().isAbove(taken.through())) {
            throw new Refusal(file + " has the state through slot " + saved.get().through() + ", but this instance"
                    + " only through slot " + taken.through() + ", so nothing was saved. If the instance lags, use"
                    + " another --url. Otherwise name another file");
        }
    }

    /** Empty if there is no such file, or it is no snapshot. */
    private static Optional<SnapshotMetadata> metadata(Path file) throws Refusal {
        try (var in = Files.newInputStream(file)) {
            return SnapshotCodec.metadata(in.readNBytes(METADATA_BYTES));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new Refusal(file + " cannot be read (" + unreadable.getMessage() + ") and may be the backup of"
                    + " another cluster, so nothing was saved. Name another file, or move that one away", unreadable);
        }
    }

    /** Each disk has a random identity, also a restored one. So two clusters have none in common. */
    private static Collection<DiskId> disks(SnapshotMetadata metadata) {
        return metadata.latest().voters().disks().values();
    }

    @Override
    public long restore(Wanted wanted) throws Refusal {
        try {
            var members = MemberAddresses.parse(wanted.members());
            members.refuseEvenNumber();
            var node = new NodeId(wanted.node());
            if (!members.addresses().containsKey(node)) {
                throw new InvalidServerSettingException("--node-id is " + node + " but --members names only "
                        + members.addresses().keySet() + ". Use one of these");
            }
            if (Files.isDirectory(wanted.file())) {
                throw new InvalidServerSettingException(
                        wanted.file() + " is a directory. Name a file that synod snapshot has written");
            }
            var contents = read(Files.readAllBytes(wanted.file()), wanted.file().toString(), "Use another backup");
            FeatureLevel.refuseTooOld(wanted.file().toString(), contents.foundation().latest());
            int level = contents.foundation().latest().level();
            if (level > FeatureLevel.NEWEST) {
                throw new InvalidServerSettingException(wanted.file() + " is from a cluster with feature level " + level
                        + ", but this release supports only " + FeatureLevel.NEWEST
                        + ". Use the release of that cluster");
            }
            var through = restoredThrough(contents.through(), level, wanted.above());
            var raised = contents.raised(through, Configuration.founding(members.texts()));
            found(wanted.directory(), new Identity(wanted.cluster(), node), raised);
            return through.number();
        } catch (NoSuchFileException missing) {
            throw new Refusal(wanted.file() + " does not exist. Name a file that synod snapshot has written", missing);
        } catch (IOException unreadable) {
            throw new Refusal(wanted.file() + " cannot be read: " + unreadable, unreadable);
        } catch (InvalidServerSettingException
                | JournalRefusedException
                | DamagedJournalException
                | JournalFailedException
                | IllegalArgumentException refused) {
            var sentence = String.valueOf(refused.getMessage()).replace("synod.node.data-dir", "--data-dir");
            throw new Refusal(sentence, refused);
        }
    }

    /**
     * The slot of the restored state: the same on each node, whenever it is restored. The founder's clock then decides
     * where the cluster begins. But if a founder has only level 11, it begins right here.
     */
    private static Slot restoredThrough(Slot last, int level, long token) {
        if (token < 0 || token > Founding.LATEST) {
            throw new InvalidServerSettingException(
                    "--above must be a fencing token from 0 to " + Founding.LATEST + ", not " + token);
        }
        long through = Math.max(token, last.number() + (level < FeatureLevel.LEVEL_12 ? Founding.LEAP : 1));
        if (through > (1L << 53) - 2 * Founding.LEAP) {
            throw new InvalidServerSettingException("the backup's slot " + last + " is too near to 2^53, beyond which"
                    + " clients misread fencing tokens. Set up a new cluster, and forget the old tokens");
        }
        return new Slot(through);
    }

    private static void found(Path directory, Identity identity, SnapshotContents contents) {
        var path = directory.toAbsolutePath().normalize();
        FileJournal.found(path, identity, new Snapshot(contents.through(), SnapshotCodec.encode(contents)), List.of());
    }

    private static SnapshotContents read(byte[] snapshot, String what, String remedy) throws Refusal {
        try {
            return EarlyBackup.convert(snapshot).orElseGet(() -> SnapshotCodec.decode(snapshot, FeatureLevel.NEWEST));
        } catch (IllegalArgumentException notWhole) {
            throw new Refusal(what + " cannot be used: " + notWhole.getMessage() + ". " + remedy, notWhole);
        }
    }
}

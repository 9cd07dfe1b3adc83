package dev.synod.server.wiring;

import dev.synod.api.Generations;
import dev.synod.node.Snapshot;
import dev.synod.node.SnapshotCodec;
import dev.synod.node.SnapshotContents;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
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
import java.util.List;

/** Creates a new cluster's node from a snapshot of another cluster. */
public final class SnapshotRestore implements SnapshotTools {

    /** Keeps the new cluster's tokens below 2^53, so that each JSON parser reads them exactly. */
    private static final long LARGEST_TOKEN = 9_000 * Generations.LENGTH;

    @Override
    public long check(byte[] snapshot) throws Refusal {
        return read(snapshot, "the received file", "Take a new snapshot").through().number();
    }

    @Override
    public long lastSlot(Path file) {
        try (var in = Files.newInputStream(file)) {
            return SnapshotCodec.lastSlot(in.readNBytes(SnapshotCodec.HEAD)).orElse(0);
        } catch (IOException missingOrPrivate) {
            return 0;
        }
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
            var through = inNextGeneration(contents.through(), wanted.above());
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

    /** Each token of one generation gives the same slot, so the nodes agree also if they were given different ones. */
    private static Slot inNextGeneration(Slot last, long token) {
        if (token < 0 || token > LARGEST_TOKEN) {
            throw new InvalidServerSettingException(
                    "--above must be a fencing token from 0 to " + LARGEST_TOKEN + ", not " + token);
        }
        long skipped = Math.max(0, Generations.of(token) - Generations.of(last.number()));
        return last.plus((skipped + 1) * Generations.LENGTH);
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

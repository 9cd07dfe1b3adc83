package dev.synod.server.cli;

import dev.synod.server.cli.bench.BenchCommand;
import dev.synod.server.cli.command.DeadLettersCommand;
import dev.synod.server.cli.command.ElectionsCommand;
import dev.synod.server.cli.command.EventsCommand;
import dev.synod.server.cli.command.FoundCommand;
import dev.synod.server.cli.command.JobsCommand;
import dev.synod.server.cli.command.ListenersCommand;
import dev.synod.server.cli.command.LocksCommand;
import dev.synod.server.cli.command.MembersCommand;
import dev.synod.server.cli.command.PublishCommand;
import dev.synod.server.cli.command.RestoreCommand;
import dev.synod.server.cli.command.SessionsCommand;
import dev.synod.server.cli.command.SnapshotCommand;
import dev.synod.server.cli.command.SnapshotTools;
import dev.synod.server.cli.command.StatusCommand;
import dev.synod.server.cli.command.TopicsCommand;
import dev.synod.server.cli.command.TransferCommand;
import dev.synod.server.cli.command.UpgradeCommand;
import dev.synod.server.cli.command.WhyCommand;
import dev.synod.server.cli.doctor.DoctorCommand;
import dev.synod.server.cli.lease.LeadCommand;
import dev.synod.server.cli.lease.LockCommand;
import dev.synod.server.cli.webhook.WebhookCommand;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;

/**
 * All verbs by their names, in the order of the help. The parser reads the annotations of each class that it is given,
 * which takes longer than most verbs. So it gets only the verb that the user typed.
 *
 * @param backups for the verbs that read and restore snapshots
 * @param tokens for the verb that creates tokens
 */
record Verbs(SnapshotTools backups, TokenTools tokens) implements CommandLine.IFactory {

    private static final Map<String, Class<?>> CLASSES = classes();

    private static Map<String, Class<?>> classes() {
        var classes = new LinkedHashMap<String, Class<?>>();
        classes.put("server", ServerCommand.class);
        classes.put("status", StatusCommand.class);
        classes.put("doctor", DoctorCommand.class);
        classes.put("why", WhyCommand.class);
        classes.put("locks", LocksCommand.class);
        classes.put("sessions", SessionsCommand.class);
        classes.put("elections", ElectionsCommand.class);
        classes.put("jobs", JobsCommand.class);
        classes.put("pause", JobsCommand.Pause.class);
        classes.put("resume", JobsCommand.Resume.class);
        classes.put("topics", TopicsCommand.class);
        classes.put("events", EventsCommand.class);
        classes.put("listeners", ListenersCommand.class);
        classes.put("dead-letters", DeadLettersCommand.class);
        classes.put("publish", PublishCommand.class);
        classes.put("lock", LockCommand.class);
        classes.put("lead", LeadCommand.class);
        classes.put("members", MembersCommand.class);
        classes.put("transfer", TransferCommand.class);
        classes.put("found", FoundCommand.class);
        classes.put("upgrade", UpgradeCommand.class);
        classes.put("snapshot", SnapshotCommand.class);
        classes.put("restore", RestoreCommand.class);
        classes.put("token", TokenCommand.class);
        classes.put("bench", BenchCommand.class);
        classes.put("health", HealthCommand.class);
        classes.put("webhook", WebhookCommand.class);
        classes.put("completion", CompletionCommand.class);
        return classes;
    }

    /** Gives the parser the verb with this name; all verbs if there is none. */
    void addTo(CommandLine line, String name) {
        var typed = CLASSES.get(name);
        if (typed == null || typed == CompletionCommand.class) {
            CLASSES.forEach(line::addSubcommand);
            line.addSubcommand("help", HelpCommand.class);
        } else {
            line.addSubcommand(name, typed);
        }
    }

    /** Whether the next word can only be a verb, as after {@code members}. After {@code locks}, it may be a name. */
    static boolean takesOnlyVerbs(CommandLine line) {
        return !line.getSubcommands().isEmpty() && line.getCommandSpec().positionalParameters().isEmpty();
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        if (type == SnapshotCommand.class) {
            return type.cast(new SnapshotCommand(backups));
        }
        if (type == TokenCommand.class) {
            return type.cast(new TokenCommand(tokens));
        }
        return type == RestoreCommand.class
                ? type.cast(new RestoreCommand(backups))
                : CommandLine.defaultFactory().create(type);
    }

    /** The names of all verbs, for the completion. */
    static final class Names implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return CLASSES.keySet().iterator();
        }
    }
}

package dev.synod.server.cli;

import dev.synod.server.cli.command.SnapshotTools;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.cli.process.ParentWatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.springframework.boot.convert.DurationStyle;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line of the server's jar. The first argument names the verb; it is read before any framework starts. */
@Command(
        name = "synod",
        description = "Coordination by Paxos: sessions, fenced locks, elections and causal events over REST.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "%nCommands:%n",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = SynodCli.Version.class,
        usageHelpWidth = 110)
public final class SynodCli {

    /** The launcher trains the JVM's cache with this verb, so that verbs start quickly. It is not for users. */
    private static final String REHEARSAL = "rehearse";

    /** {@code S_IFMT} and {@code S_IFIFO} of POSIX. */
    private static final int FILE_TYPE = 0xF000;

    private static final int PIPE = 0x1000;

    private SynodCli() {}

    /**
     * Runs the verb that {@code arguments} name. The verb {@code server} returns once the node runs. Any other verb
     * ends the process with its exit code.
     *
     * @param server starts a node with settings of the form {@code --property=value}
     * @param backups reads and restores snapshots
     * @param tokens creates tokens for callers
     */
    public static void run(String[] arguments, Consumer<String[]> server, SnapshotTools backups, TokenTools tokens) {
        var settings = Arrays.copyOfRange(arguments, Math.min(1, arguments.length), arguments.length);
        var ofServer = ServerCommand.spelledOut(settings);
        if (arguments.length > 0 && arguments[0].equals("server") && ServerCommand.areSettings(ofServer)) {
            ParentWatch.watchIfAsked();
            server.accept(ofServer);
        } else if (arguments.length == 1 && arguments[0].equals("health")) {
            System.exit(new HealthCommand().call()); // without the parser, which costs more than the check
        } else {
            var verb = arguments.length == 0 ? "" : arguments[0];
            silenceLog();
            var verbs = new Verbs(backups, tokens);
            System.exit(verb.equals(REHEARSAL) ? rehearse(settings, verbs) : line(verbs, verb).execute(arguments));
        }
    }

    /** The client logs for applications. A verb says itself what is wrong, and its output may be that of a program. */
    private static void silenceLog() {
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    /** Executes several verbs in this process, with {@code ,} between them. */
    private static int rehearse(String[] words, Verbs verbs) {
        int worst = 0;
        for (int from = 0; from < words.length; ) {
            var arguments = Arrays.stream(words, from, words.length)
                    .takeWhile(word -> !word.equals(","))
                    .toArray(String[]::new);
            worst = Math.max(worst, line(verbs, words[from]).execute(arguments));
            from += arguments.length + 1;
        }
        return worst;
    }

    /** Creates the parser for one verb, or for all if there is none with this name. */
    static CommandLine line(Verbs verbs, String verb) {
        var line = new CommandLine(new SynodCli(), verbs);
        verbs.addTo(line, verb);
        return configured(line);
    }

    /** Runs a verb that this jar does not have, with the same help and errors. Returns its exit code. */
    public static int run(Class<?> verb, String[] arguments) {
        silenceLog();
        return configured(new CommandLine(new SynodCli()).addSubcommand(verb)).execute(arguments);
    }

    private static CommandLine configured(CommandLine line) {
        return line.registerConverter(Duration.class, OptionValues::duration)
                .registerConverter(URI.class, OptionValues::url)
                .setOut(new PrintWriter(System.out, true, Charset.defaultCharset())) // the parser's hides errors
                .setExpandAtFiles(false) // in "lock NAME -- curl -d @FILE", the file is for curl
                .setExecutionStrategy(SynodCli::execute)
                .setParameterExceptionHandler(SynodCli::explain)
                .setExecutionExceptionHandler(SynodCli::report);
    }

    private static int execute(CommandLine.ParseResult parsed) {
        // With --help, the parser lets an unknown verb pass.
        for (var verb : parsed.asCommandLineList()) {
            if (Verbs.takesOnlyVerbs(verb) && !verb.getUnmatchedArguments().isEmpty()) {
                throw new UnmatchedArgumentException(verb, verb.getUnmatchedArguments());
            }
        }
        // Java has replaced such bytes with U+FFFD. A command would get question marks, which a shell expands.
        if (parsed.originalArgs().stream().anyMatch(argument -> argument.contains("\uFFFD"))) {
            throw new ParameterException(
                    parsed.asCommandLineList().getLast(),
                    "an argument has characters that this locale cannot read. Use UTF-8, and set LC_ALL=C.UTF-8");
        }
        parsed.asCommandLineList().forEach(SynodCli::refuseEmptyArguments);
        int exitCode = new CommandLine.RunLast().execute(parsed);
        var verb = parsed.asCommandLineList().getLast();
        if (exitCode == 0 && verb.getOut().checkError() && !printsToPipe()) {
            verb.getErr().println("synod: cannot write to standard output. Check that its disk is not full");
            return ExitCode.FAILED;
        }
        return exitCode;
    }

    /** The reader of a pipe may stop when it has enough, as {@code head} does. That is no failure. */
    private static boolean printsToPipe() {
        try {
            return Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") instanceof Integer mode
                    && (mode & FILE_TYPE) == PIPE;
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** An empty name would change the path of a request. Lists are exempt: a command may need an empty argument. */
    private static void refuseEmptyArguments(CommandLine verb) {
        for (var argument : verb.getParseResult().matchedPositionals()) {
            if (!argument.isMultiValue() && argument.originalStringValues().contains("")) {
                throw new ParameterException(
                        verb, argument.paramLabel() + " is empty. If it comes from a variable, check that it is set");
            }
        }
    }

    /** Matches a token of {@code synod token}, and the value of a mistyped token option: logs keep what is printed. */
    private static final Pattern TOKEN = Pattern.compile("synod_[^\\s'\"]+|(?i)(?<=token=)[^\\s'\"]+");

    /** Reports a wrong command line in one sentence and a hint; the whole usage text would hide them. */
    private static int explain(ParameterException wrong, String[] arguments) {
        var line = wrong.getCommandLine();
        var name = line.getCommandSpec().qualifiedName();
        PrintWriter out = line.getErr();
        var message = Verbs.takesOnlyVerbs(line)
                        && wrong instanceof UnmatchedArgumentException unmatched
                        && !unmatched.isUnknownOption()
                ? "there is no command '" + unmatched.getUnmatched().getFirst() + "'"
                : String.valueOf(wrong.getMessage());
        out.println(name + ": " + TOKEN.matcher(message).replaceAll("(a token)"));
        var verbs = line.getSubcommands().keySet();
        out.println(verbs.isEmpty() || line.getCommand() instanceof Callable
                ? "Usage: " + line.getHelp().synopsis(0).strip().replaceAll("\\s+", " ")
                : "The commands are " + String.join(", ", verbs) + ".");
        out.println("Run " + name + " --help for details.");
        return line.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static int report(Exception failure, CommandLine line, CommandLine.ParseResult parsed) throws Exception {
        return switch (failure) {
            case IOException unanswered -> told(unanswered, ExitCode.UNREACHABLE, line);
            // The cluster could not do it, or has perhaps done it: it did not refuse.
            case HttpReply.RefusedException refused when refused.status() >= 500 ->
                told(refused, ExitCode.UNREACHABLE, line);
            case HttpReply.RefusedException refused -> told(refused, ExitCode.REFUSED, line);
            default -> throw failure;
        };
    }

    private static int told(Exception failure, int exitCode, CommandLine line) {
        line.getErr().println("synod: " + failure.getMessage());
        return exitCode;
    }

    /** Reads the version that the build wrote into the jar. */
    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() {
            var version = SynodCli.class.getPackage().getImplementationVersion();
            return List.of("synod " + (version == null ? "(not from a jar)" : version)).toArray(String[]::new);
        }
    }

    /** Converts option values, in the forms of the REST API. */
    static final class OptionValues {

        /** A number with a unit, or ISO-8601, as in the API. A bare number would be ambiguous. */
        private static final Pattern DURATION = Pattern.compile("\\d+(ms|s|m|h)|PT[^-]+");

        private OptionValues() {}

        static Duration duration(String text) {
            if (!DURATION.matcher(text).matches()) {
                throw new TypeConversionException("'" + text + "' is not a duration. Write 250ms, 30s, 5m or PT30S");
            }
            try {
                return DurationStyle.detectAndParse(text);
            } catch (IllegalArgumentException | ArithmeticException malformed) {
                throw new TypeConversionException("'" + text + "' is not a duration. Write 250ms, 30s, 5m or PT30S");
            }
        }

        static URI url(String text) {
            if (text.contains("@")) {
                throw new TypeConversionException(
                        "it contains a user name or a password. Remove it, and authenticate with --token-file");
            }
            var withScheme = text.contains("://") ? text : "http://" + text;
            try {
                var url = URI.create(withScheme);
                var scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
                boolean isHttp = scheme.equals("http") || scheme.equals("https");
                if (isHttp && url.getHost() != null && url.getPort() <= 65_535) {
                    if (url.getPath().matches(".*/v1(/.*)?")) {
                        throw new TypeConversionException("'" + text + "' has a path of the API. Write for example"
                                + " http://localhost:7171, or https://shop.example/actuator/synoddashboard");
                    }
                    return url;
                }
                if (isHttp && url.getAuthority() != null && url.getAuthority().contains("_")) {
                    throw new TypeConversionException("HTTP does not allow the underscore in the host name of '" + text
                            + "'. Give the service an alias without one, or write its IP address");
                }
            } catch (IllegalArgumentException malformed) {
                // Reported below, like every other text that is not an instance's URL.
            }
            throw new TypeConversionException(
                    "'" + text + "' is not the URL of an instance. Write for example http://localhost:7171");
        }
    }
}

package dev.synod.server.wiring;

import dev.synod.paxos.FeatureLevel;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.JournalRefusedException;
import dev.synod.server.security.InvalidCallersException;
import dev.synod.server.transport.CannotListenException;
import java.io.FileNotFoundException;
import java.net.BindException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.config.ConfigDataNotFoundException;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Explains in one sentence why an instance cannot start: which setting is wrong, and what to change. */
final class StartupFailures {

    /** The sentence, and the exit status. */
    record Refusal(String sentence, ExitStatus exit) {}

    private static final Pattern UNLOADED = Pattern.compile("Unable to load config data from '(.*)'");

    private final ConfigurableEnvironment settings;

    StartupFailures(ConfigurableEnvironment settings) {
        this.settings = settings;
    }

    /** Empty for an unexpected failure. */
    Optional<Refusal> of(Throwable failure) {
        return causes(failure).flatMap(cause -> known(cause).stream()).findFirst();
    }

    private Optional<Refusal> known(Throwable cause) {
        return switch (cause) {
            case InvalidServerSettingException wrong -> wrongSetting(String.valueOf(wrong.getMessage()));
            case InvalidCallersException wrong -> wrongSetting(String.valueOf(wrong.getMessage()));
            case JournalRefusedException refused -> wrongSetting(String.valueOf(refused.getMessage()));
            case FeatureLevel.TooOldException old -> wrongSetting(String.valueOf(old.getMessage()));
            case DamagedJournalException damaged -> broken(String.valueOf(damaged.getMessage()));
            case JournalFailedException failed -> broken(String.valueOf(failed.getMessage()));
            case CannotListenException taken -> wrongSetting(String.valueOf(taken.getMessage()));
            case org.springframework.boot.context.properties.bind.BindException unread ->
                wrongSetting(unreadable(unread));
            case NoSuchSslBundleException unknown -> wrongSetting("a setting names the SSL bundle '"
                    + unknown.getBundleName() + "', which does not exist. Define it under spring.ssl.bundle");
            case ConfigDataNotFoundException missing -> wrongSetting("a setting under spring.config names "
                    + missing.getReferenceDescription() + ", which does not exist. Correct the path");
            case IllegalStateException unloaded -> unknownExtension(unloaded);
            case YAMLException wrong -> wrongSetting("a file of settings, such as application.yaml, is not valid YAML. "
                    + remedy(wrong));
            case PortInUseException taken -> wrongSetting(taken(taken.getPort()));
            case BindException refused -> wrongSetting(notOurs(refused));
            case FileNotFoundException missing -> unreadable(String.valueOf(missing.getMessage()));
            case FileSystemException refused -> unreadable(String.valueOf(refused.getFile()));
            default -> Optional.empty();
        };
    }

    private static Optional<Refusal> wrongSetting(String sentence) {
        return Optional.of(new Refusal(sentence, ExitStatus.WRONG_SETTING));
    }

    private static Optional<Refusal> broken(String sentence) {
        return Optional.of(new Refusal(sentence, ExitStatus.BROKEN));
    }

    private static String unreadable(org.springframework.boot.context.properties.bind.BindException unread) {
        var property = unread.getProperty();
        var name = property == null ? unread.getName().toString() : property.getName().toString();
        var value = property == null ? "" : " is '" + property.getValue() + "', which";
        return name + value + " cannot be read: " + expected(unread.getTarget().getType().toClass());
    }

    /** Spring has no type for this failure, so only its messages tell. A URL is left out: it may have a password. */
    private static Optional<Refusal> unknownExtension(IllegalStateException failure) {
        var unloaded = UNLOADED.matcher(String.valueOf(failure.getMessage()));
        if (!unloaded.matches() || !String.valueOf(failure.getCause()).contains("extension is not known")) {
            return Optional.empty();
        }
        return wrongSetting("a setting under spring.config names '" + unloaded.group(1).replaceFirst("://.*", "://...")
                + "', whose format is unknown. Name a file that ends in .yaml, .yml or .properties. The name of a"
                + " directory must end in /");
    }

    /** The parser does not know the file's name. Its own text is left out, since it may quote a password. */
    private static String remedy(YAMLException wrong) {
        if (wrong instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
            var problem = marked instanceof DuplicateKeyException ? ": " + marked.getProblem() : "";
            int last = marked.getProblemMark().getLine() + 1;
            // The parser may notice an open quote only at the end of the file.
            int first = marked.getContextMark() == null ? last : marked.getContextMark().getLine() + 1;
            return "Look at " + (first < last ? "lines " + first + " to " : "line ") + last + problem;
        }
        return "Check that it is text in UTF-8";
    }

    /** Of a file that a setting names, such as a certificate. Others are unexpected failures. */
    private Optional<Refusal> unreadable(String file) {
        return settings.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .flatMap(source -> Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames()))
                .filter(name -> names(name, file))
                .findFirst()
                .flatMap(name -> wrongSetting(name + " is " + file + ", but this process finds no such file, or may not"
                        + " read it. Correct the path, or the rights of the file"));
    }

    private boolean names(String setting, String file) {
        try {
            var value = settings.getProperty(setting, "");
            return !value.isEmpty() && Path.of(value.replaceFirst("^file:", "")).normalize().equals(Path.of(file));
        } catch (IllegalArgumentException unlike) {
            return false; // no path, or a placeholder that nothing resolves
        }
    }

    private static String expected(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "Duration" -> "write a duration, as in 50ms or 2s";
            case "DataSize" -> "write a size, as in 64KB";
            case "Integer", "int" -> "write a whole number";
            case "InetAddress" -> "write an address of this machine";
            default -> "write a " + type.getSimpleName().toLowerCase(Locale.ROOT);
        };
    }

    private String taken(int port) {
        var setting = Integer.toString(port).equals(settings.getProperty("management.server.port"))
                ? "management.server.port"
                : "server.port";
        return setting + " is " + port + ", which is in use on " + settings.getProperty("server.address")
                + ". Stop the process that listens there, or set a free port";
    }

    private String notOurs(BindException refused) {
        return "server.address is " + settings.getProperty("server.address")
                + ", but this process cannot listen there on port "
                + settings.getProperty("server.port") + " (" + refused.getMessage()
                + "). Set it to an address of this machine, and server.port to a free port";
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(20);
    }
}

package dev.synod.server.cli.command;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.http.InstanceOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Base of the verbs that ask an instance. If the instance refuses, the verb says why and ends with exit code 77. */
public abstract class InstanceCommand implements Callable<Integer> {

    @Mixin
    private InstanceOptions options = new InstanceOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private static final Duration FOR_A_HINT = Duration.ofSeconds(2);

    protected final CommandSpec spec() {
        return spec;
    }

    /** The instance of {@code --url}, which may also stand before the last verb: {@code locks --url URL break x}. */
    protected final InstanceClient instance() {
        var above = spec.parent();
        boolean isNamedAbove = !isNamed(spec) && above != null && isNamed(above);
        return isNamedAbove && above.userObject() instanceof InstanceCommand verb
                ? verb.options.instance()
                : options.instance();
    }

    private static boolean isNamed(CommandSpec verb) {
        var parsed = verb.commandLine().getParseResult();
        return parsed != null && parsed.hasMatchedOption("--url");
    }

    /** The record at this path, if {@link #readForHint(String)} gets it. */
    protected final <T> Optional<T> readForHint(String path, Class<T> type) throws InterruptedIOException {
        return readForHint(path).flatMap(reply -> reply.ifReadable(type));
    }

    /** Reads for a hint, which must not keep a verb from its action. Empty if there is no answer soon. */
    protected final Optional<HttpReply> readForHint(String path) throws InterruptedIOException {
        try {
            return Optional.of(instance().get(path, FOR_A_HINT));
        } catch (InterruptedIOException interrupted) {
            throw interrupted;
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** A name as a part of a path or query. */
    protected static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}

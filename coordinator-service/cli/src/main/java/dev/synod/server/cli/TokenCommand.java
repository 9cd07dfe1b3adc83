package dev.synod.server.cli;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a token for a caller of the API. It contacts no instance. */
@Command(
        name = "token",
        description = {
            "Creates a token for a caller of the API. Its entry for the callers file (synod.security.callers) goes to"
                    + " standard output, the token to standard error. Keep the token: it is not stored anywhere.",
            "",
            "Write rights as kind:verb:names; docs/security.md lists them."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:created", " 2:wrong arguments"},
        footer = {
            "",
            "Example: synod token billing --expires 90d 'sessions:open:billing*' 'locks:acquire:billing.*'"
                    + " >> callers.yaml 2> billing.token"
        })
final class TokenCommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "NAME", description = "name of the caller; events show it as their actor")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "RIGHT", description = "a right of the caller")
    private List<String> rights = List.of();

    @Option(
            names = "--expires",
            paramLabel = "DAYS",
            converter = Days.class,
            description = "days until the token expires, as in 90d (default: never)")
    private @Nullable Duration expires;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final TokenTools tokens;

    TokenCommand(TokenTools tokens) {
        this.tokens = tokens;
    }

    /** Converts a number of days, as in {@code 90d}. */
    private static final class Days implements CommandLine.ITypeConverter<Duration> {

        private static final Pattern FORM = Pattern.compile("[1-9][0-9]{0,4}d");

        @Override
        public Duration convert(String text) {
            if (!FORM.matcher(text).matches()) {
                throw new CommandLine.TypeConversionException("'" + text + "' is not a number of days. Write 90d "
                        + "for 90 days");
            }
            return Duration.ofDays(Long.parseLong(text.substring(0, text.length() - 1)));
        }
    }

    @Override
    public Integer call() {
        var end = Optional.ofNullable(expires).map(life -> Instant.now().plus(life).truncatedTo(ChronoUnit.SECONDS));
        try {
            var token = tokens.create(name, rights, end);
            spec.commandLine().getOut().print(token.entry());
            spec.commandLine().getOut().flush();
            spec.commandLine().getErr().println(token.secret());
            return 0;
        } catch (IllegalArgumentException wrong) {
            throw new CommandLine.ParameterException(spec.commandLine(), String.valueOf(wrong.getMessage()));
        }
    }
}

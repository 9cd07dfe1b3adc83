package dev.synod.server.cli.command;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --reason} of the verbs with which an operator steps in. */
final class ReasonOption {

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            converter = NonBlank.class,
            description = "why, at most 256 characters; synod events shows it with the change")
    private String text = "";

    String text() {
        return text;
    }

    /** Refuses a blank reason, such as an unset variable of a script. */
    static final class NonBlank implements ITypeConverter<String> {

        @Override
        public String convert(String text) {
            if (text.isBlank()) {
                throw new TypeConversionException("it is blank. Say why, for example --reason 'the process hangs'");
            }
            return text;
        }
    }
}

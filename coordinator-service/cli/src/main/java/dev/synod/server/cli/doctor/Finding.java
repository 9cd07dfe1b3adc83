package dev.synod.server.cli.doctor;

import dev.synod.api.ProblemList;
import dev.synod.server.cli.output.Terminal;
import java.util.Locale;
import java.util.Optional;

/**
 * One result of a check.
 *
 * @param code names the problem for programs, as {@code GET /v1/problems} does; the name of the check if all is well
 * @param remedy what to do
 */
record Finding(Severity severity, String code, String text, Optional<String> remedy) {

    /** The names are those of the API, in lower case as there. */
    enum Severity {
        OK,
        WARNING,
        ERROR;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Finding ok(String check, String text) {
        return new Finding(Severity.OK, check, text, Optional.empty());
    }

    static Finding warning(String code, String text, String remedy) {
        return new Finding(Severity.WARNING, code, text, Optional.of(remedy));
    }

    static Finding error(String code, String text, String remedy) {
        return new Finding(Severity.ERROR, code, text, Optional.of(remedy));
    }

    /** A problem that an instance reports itself. */
    static Finding of(ProblemList.Item problem) {
        var severity = problem.severity() == ProblemList.Severity.error ? Severity.ERROR : Severity.WARNING;
        return new Finding(severity, problem.code(), problem.text(), problem.remedy());
    }

    /** The finding in lines that fit the terminal. */
    String lines(Terminal terminal) {
        var indent = " ".repeat(9);
        var state = terminal.state(severity.toString()) + " ".repeat(indent.length() - severity.toString().length());
        var all = state + terminal.wrapped(indent, text).substring(indent.length()) + "\n";
        return all + remedy.map(what -> terminal.wrapped(indent + "  ", what) + "\n")
                .map(lines -> indent + "→ " + lines.substring(indent.length() + 2))
                .orElse("");
    }
}

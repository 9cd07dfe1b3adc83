package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * What somebody should look at now. A healthy cluster has no problems.
 *
 * @param problems errors first
 */
public record ProblemList(List<Item> problems) {

    /**
     * A problem of the cluster, of a node, or of something that an application uses.
     *
     * @param code tells the kinds of problems apart, such as {@code disk-full}. It does not change between releases
     * @param text whole sentences
     * @param remedy what to do, or a command to type; absent if it is not known
     * @param about what to look at next; absent if there is nothing
     * @param listener the name of the listener, if the problem is one listener's. It is then about its topic
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Item(
            String code,
            Severity severity,
            String text,
            Optional<String> remedy,
            Optional<Subject> about,
            Optional<String> listener) {

        /** A problem that is no listener's. */
        public Item(String code, Severity severity, String text, Optional<String> remedy, Optional<Subject> about) {
            this(code, severity, text, remedy, about, Optional.empty());
        }
    }

    /** The names are those in JSON. */
    public enum Severity {
        /** Somebody must do something now. */
        error,
        /** Somebody should look soon. */
        warning
    }
}

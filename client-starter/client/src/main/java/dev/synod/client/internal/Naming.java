package dev.synod.client.internal;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an application's jobs, elections and ShedLock locks are called in the cluster, and whose they are.
 *
 * @param application empty if it has no name; then its names are not compared with those of other applications
 * @param namespace comes before each name, with a dot unless it ends with a separator
 * @param shared the names that other applications may use too, as the code writes them; {@code *} is any text
 */
public record Naming(Optional<String> application, Optional<String> namespace, List<String> shared) {

    /** Leaves all names as they are, and compares no application. */
    public static final Naming NONE = new Naming(Optional.empty(), Optional.empty(), List.of());

    /** With which the elections of listeners begin. */
    public static final String LISTENER = "listener:";

    public Naming {
        shared = List.copyOf(shared);
    }

    /** What the namespace puts before a name; empty text without a namespace. */
    public String prefix() {
        return namespace
                .map(text -> Character.isLetterOrDigit(text.charAt(text.length() - 1)) ? text + "." : text)
                .orElse("");
    }

    /** The name of a job in the cluster. */
    public String job(String written) {
        return prefix() + written;
    }

    /** The name of an election in the cluster. A listener's has no prefix: it guards a cursor, which has none. */
    public String election(String written) {
        return written.startsWith(LISTENER) ? written : prefix() + written;
    }

    /** Whether other applications may use this name too. */
    public boolean isShared(String name) {
        return shared.stream().anyMatch(pattern -> matches(pattern, name));
    }

    private static boolean matches(String pattern, String name) {
        return name.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }
}

package dev.synod.client.internal.http;

/**
 * Tells the names that a client must not put into a path. Synod would refuse them too. But a proxy may first resolve
 * {@code a%2F..%2Fb} to {@code b}, and Synod would then act on another name.
 */
public final class PathNames {

    /** The end of a sentence that tells a user what a name must be like. */
    public static final String RULE = "must begin with a letter or digit, and contain no / or \\.";

    private PathNames() {}

    /** Whether a proxy could turn a path with this name into another one. The name is not encoded. */
    public static boolean canChangePath(String name) {
        return name.isEmpty() || name.charAt(0) == '.' || name.indexOf('/') >= 0 || name.indexOf('\\') >= 0;
    }
}

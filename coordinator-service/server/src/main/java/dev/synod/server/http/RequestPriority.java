package dev.synod.server.http;

import java.util.Set;

/**
 * How important a request is while this instance has more requests than places. Each kind leaves some places to the
 * more important ones, which come later here.
 */
enum RequestPriority {
    /** Waits for a change: it can as well wait at its client. */
    WAITING(3),
    ORDINARY(4),
    /** Would be more important, but comes from no known caller: a probe, a scrape, or a stranger. */
    UNAUTHENTICATED(5),
    /** Keeps something alive, or ends it: without these requests, the others need even more. */
    KEEPING(7),
    /** Health, metrics, and what operators ask and do. */
    OPERATING(8);

    private static final Set<String> KEEPING_VERBS = Set.of("keep-alive", "renew", "outcome");
    private static final Set<String> REPORTS = Set.of("/actuator/prometheus", "/actuator/info");

    private final int eighths;

    RequestPriority(int eighths) {
        this.eighths = eighths;
    }

    /** How many of {@code places} may be taken when such a request gets one. */
    int share(int places) {
        return places * eighths / 8;
    }

    /**
     * The priority of a request, from its first line only.
     *
     * @param path as it was sent. An unknown path is ordinary: it may be another spelling of any path
     * @param query empty if there is none
     */
    static RequestPriority of(String method, String path, String query) {
        if (!path.startsWith("/v1/")) {
            return isBelow(path, "/actuator/health") || REPORTS.contains(path) ? OPERATING : ORDINARY;
        }
        String verb = path.substring(path.lastIndexOf('/') + 1);
        boolean asksWhy = path.equals("/v1/problems")
                || path.equals("/v1/waits")
                || (method.equals("GET") && verb.equals("explanation"));
        if (asksWhy || isBelow(path, "/v1/cluster") || (method.equals("POST") && verb.equals("transfer"))) {
            return OPERATING;
        }
        if (method.equals("DELETE") || (method.equals("POST") && KEEPING_VERBS.contains(verb))) {
            return KEEPING;
        }
        return verb.equals("stream") || query.contains("wait=") ? WAITING : ORDINARY;
    }

    private static boolean isBelow(String path, String root) {
        return path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/');
    }
}

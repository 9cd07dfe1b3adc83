package dev.synod.server.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A whole request, as {@link RequestFrame} has found it in a socket's buffer. It has what endpoints use of the servlet
 * API; everything else fails.
 */
final class DirectRequest extends HttpServletRequestWrapper {

    private static final HttpServletRequest UNSUPPORTED = UnsupportedApi.of(HttpServletRequest.class);

    /** Other characters of a target have a meaning that only Tomcat decides. */
    private static final String PLAIN = "-._~!$'()*,:@/";

    private record Field(String name, String value) {}

    private final String method;
    private final String path;
    private final @Nullable String query;
    private final RequestPriority priority;
    private final byte[] body;
    private final String header;
    private final Map<String, Object> attributes = new HashMap<>(8);

    /** Read when they are needed: a request that is refused has no use for them. */
    private @Nullable List<Field> fields;

    /** @param header lines of a name, a colon and a value each, and the empty line at their end */
    DirectRequest(String method, String target, String header, byte[] body) {
        super(UNSUPPORTED);
        int mark = target.indexOf('?');
        this.method = method;
        this.path = mark < 0 ? target : target.substring(0, mark);
        this.query = mark < 0 ? null : target.substring(mark + 1);
        this.priority = RequestPriority.of(method, path, query == null ? "" : query);
        this.body = body;
        this.header = header;
    }

    private List<Field> fields() {
        var known = fields;
        if (known == null) {
            known = new ArrayList<>(8);
            int begin = 0;
            for (int end = header.indexOf('\n'); end >= 0; end = header.indexOf('\n', begin)) {
                int colon = header.indexOf(':', begin);
                if (colon >= 0 && colon < end) {
                    known.add(new Field(header.substring(begin, colon), header.substring(colon + 1, end).strip()));
                }
                begin = end + 1;
            }
            fields = known;
        }
        return known;
    }

    /** Whether everybody reads the request in the same way: no encoded characters, one host, visible headers. */
    boolean isPlain() {
        int hosts = 0;
        for (var field : fields()) {
            hosts += field.name().equalsIgnoreCase("Host") ? 1 : 0;
            if (!isEach(field.value(), c -> c >= ' ' && c < 0x7f)) {
                return false;
            }
        }
        return hosts == 1
                && isHost(getServerName())
                && isEach(path, DirectRequest::isPlain)
                && !path.contains("//")
                && !path.contains("/.")
                && (query == null || isEach(query, c -> c == '=' || c == '&' || isPlain(c)));
    }

    private static boolean isEach(String text, IntPredicate right) {
        for (int i = 0; i < text.length(); i++) {
            if (!right.test(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isHost(String name) {
        return !name.isEmpty() && isEach(name, c -> isLetterOrDigit(c) || c == '.' || c == '-' || c == '_');
    }

    private static boolean isPlain(int c) {
        return isLetterOrDigit(c) || PLAIN.indexOf(c) >= 0;
    }

    private static boolean isLetterOrDigit(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }

    RequestPriority priority() {
        return priority;
    }

    byte[] body() {
        return body;
    }

    @Override
    public String getMethod() {
        return method;
    }

    @Override
    public String getRequestURI() {
        return path;
    }

    @Override
    public @Nullable String getQueryString() {
        return query;
    }

    /** The host without its port. */
    @Override
    public String getServerName() {
        String host = getHeader("Host");
        int colon = host == null ? -1 : host.indexOf(':');
        return host == null ? "" : colon < 0 ? host : host.substring(0, colon);
    }

    @Override
    public @Nullable String getHeader(String name) {
        for (var field : fields()) {
            if (field.name().equalsIgnoreCase(name)) {
                return field.value();
            }
        }
        return null;
    }

    @Override
    public Enumeration<String> getHeaders(String name) {
        return Collections.enumeration(fields().stream()
                .filter(field -> field.name().equalsIgnoreCase(name))
                .map(Field::value)
                .toList());
    }

    @Override
    public Map<String, String[]> getParameterMap() {
        Map<String, List<String>> given = new LinkedHashMap<>();
        for (var pair : query == null || query.isEmpty() ? new String[0] : query.split("&")) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            given.computeIfAbsent(name, first -> new ArrayList<>(1)).add(equals < 0 ? "" : pair.substring(equals + 1));
        }
        Map<String, String[]> parameters = new LinkedHashMap<>();
        given.forEach((name, values) -> parameters.put(name, values.toArray(String[]::new)));
        return parameters;
    }

    @Override
    public @Nullable String getParameter(String name) {
        String[] values = getParameterMap().get(name);
        return values == null ? null : values[0];
    }

    @Override
    public @Nullable Object getAttribute(String name) {
        return attributes.get(name);
    }

    @Override
    public void setAttribute(String name, Object value) {
        attributes.put(name, value);
    }
}

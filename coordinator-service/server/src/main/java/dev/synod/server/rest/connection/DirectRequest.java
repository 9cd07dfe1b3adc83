package dev.synod.server.rest.connection;

import dev.synod.server.rest.http.BodyLimit;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.apache.tomcat.util.http.parser.Host;
import org.apache.tomcat.util.net.SSLSupport;
import org.jspecify.annotations.Nullable;

/**
 * A whole request, as {@link RequestFrame} has found it in a socket's buffer. It has what endpoints use of the servlet
 * API; everything else fails.
 */
final class DirectRequest extends HttpServletRequestWrapper {

    private static final HttpServletRequest UNSUPPORTED = UnsupportedApi.of(HttpServletRequest.class);

    /** Other characters of a target have a meaning that only Tomcat decides. */
    private static final String PLAIN = "-._~!$'()*,:@/";

    /** Well below Tomcat's limit, which also counts the method and the version. */
    private static final int LONGEST_HEADER = 8 << 10;

    /** A larger body can have hundreds of events. */
    static final int LARGEST_ORDINARY_BODY = 4 << 10;

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+(:[0-9]{1,5})?");

    /** Nearly all requests name the same host, so it is checked only once. */
    private static volatile @Nullable String lastHost;

    private record Field(String name, String value) {}

    private final String method;
    private final String path;
    private final String decodedPath;
    private final @Nullable String query;
    private final byte[] body;
    private final String header;
    private final Map<String, Object> attributes = new HashMap<>(8);

    private RequestPriority priority;
    private @Nullable String remoteAddr;
    private Optional<SSLSupport> tls = Optional.empty();

    /** Read when they are needed: a request that is refused has no use for them. */
    private @Nullable List<Field> fields;

    /** @param header lines of a name, a colon and a value each, and the empty line at their end */
    DirectRequest(String method, String target, String header, byte[] body) {
        super(UNSUPPORTED);
        int mark = target.indexOf('?');
        this.method = method;
        this.path = mark < 0 ? target : target.substring(0, mark);
        this.decodedPath = decoded(path);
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

    /** Whether everybody reads the request in the same way: no unusual characters, a host, no header twice. */
    boolean isPlain() {
        return !hasRepeatedField()
                && isHost(getHeader("Host"))
                && isEach(decodedPath, DirectRequest::isPlain)
                && !path.contains("//")
                && !path.contains("/.")
                && (query == null || isQuery(decoded(query)));
    }

    /** Spring's RestClient sends {@code Accept-Encoding} twice. No answer here depends on it. */
    private boolean hasRepeatedField() {
        var all = fields();
        for (int i = 1; i < all.size(); i++) {
            String name = all.get(i).name();
            for (int earlier = 0; earlier < i; earlier++) {
                if (name.equalsIgnoreCase(all.get(earlier).name()) && !name.equalsIgnoreCase("Accept-Encoding")) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The path with its names as the endpoint gets them, if the request {@link #isPlain()}. */
    String decodedPath() {
        return decodedPath;
    }

    /** Decodes the two characters of names and session ids that clients encode, as the starter does. */
    private static String decoded(String text) {
        return text.indexOf('%') < 0 ? text : text.replace("%3A", ":").replace("%40", "@");
    }

    /** Tomcat ignores or refuses a parameter without a name. */
    private static boolean isQuery(String query) {
        return isEach(query, c -> c == '=' || c == '&' || isPlain(c))
                && (query.isEmpty() || isLetterOrDigit(query.charAt(0)))
                && !query.contains("&&")
                && !query.contains("&=");
    }

    private static boolean isEach(String text, IntPredicate right) {
        for (int i = 0; i < text.length(); i++) {
            if (!right.test(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** As {@link WatchedProtocol} decides it, but without addresses of IPv6. */
    private static boolean isHost(@Nullable String host) {
        if (host == null || host.equals(lastHost)) {
            return host != null;
        }
        if (!HOST.matcher(host).matches()) {
            return false;
        }
        try {
            Host.parse(host.replace('_', 'x'));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        lastHost = host;
        return true;
    }

    private static boolean isPlain(int c) {
        return isLetterOrDigit(c) || PLAIN.indexOf(c) >= 0;
    }

    private static boolean isLetterOrDigit(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }

    /** A socket's buffer may also have room for requests to which Tomcat must apply its limits. */
    boolean isWithinLimits() {
        int target = path.length() + (query == null ? 0 : query.length());
        return target + header.length() <= LONGEST_HEADER && body.length <= BodyLimit.SMALL;
    }

    /** Whether it needs one of the few places for large requests. */
    boolean isLarge() {
        return body.length > LARGEST_ORDINARY_BODY;
    }

    RequestPriority priority() {
        return priority;
    }

    /** Lowers the priority if only a known caller may have it now. */
    void checkPriority(Admission admission, int coming) {
        priority = admission.priority(priority, this, coming);
    }

    byte[] body() {
        return body;
    }

    void setRemoteAddr(@Nullable String address) {
        remoteAddr = address;
    }

    @Override
    public @Nullable String getRemoteAddr() {
        return remoteAddr;
    }

    /** Notes that the request has arrived in this TLS session. */
    void setTls(SSLSupport session) {
        tls = Optional.of(session);
    }

    @Override
    public boolean isSecure() {
        return tls.isPresent();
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
        for (var pair : query == null || query.isEmpty() ? new String[0] : decoded(query).split("&")) {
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
        return name.equals(SSLSupport.CERTIFICATE_KEY) ? certificates() : attributes.get(name);
    }

    private X509Certificate @Nullable [] certificates() {
        try {
            return tls.isPresent() ? tls.get().getPeerCertificateChain() : null;
        } catch (IOException unreadable) {
            return null;
        }
    }

    @Override
    public void setAttribute(String name, Object value) {
        attributes.put(name, value);
    }
}

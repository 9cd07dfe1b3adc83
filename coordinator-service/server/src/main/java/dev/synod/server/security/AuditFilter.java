package dev.synod.server.security;

import dev.synod.coordination.MultiHoldView;
import dev.synod.server.rest.connection.DirectFilter;
import dev.synod.server.rest.http.ApiPaths;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.core.env.Environment;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a line of JSON for each request of the API: who sent it, from where, what it was about, and whether it was
 * allowed. It never writes credentials, bodies or queries.
 */
public final class AuditFilter extends HttpFilter implements DirectFilter {

    /** The request attribute with the names that are in the body or in the state, and not in the path. */
    static final String NAMES = AuditFilter.class.getName();

    private static final String STREAM = "/stream";
    private static final String FORWARDED_FOR = "X-Forwarded-For";
    private static final int LONGEST_METHOD = 20;
    private static final int LONGEST_PATH = 500;
    private static final int LONGEST_NAME = 200;

    private final transient JsonMapper mapper;
    private final transient Optional<AuditFile> file;
    private final boolean reads;
    private final boolean knowsCallers;

    /** The headers in which a proxy may name the client's address. */
    private final transient List<String> forwarded;

    /** @param environment says whether callers must authenticate */
    public AuditFilter(AuditSettings settings, JsonMapper mapper, Environment environment) {
        this.knowsCallers = environment.containsProperty(ApiSecurityConfiguration.FILE);
        this.mapper = mapper;
        this.file = settings.file().map(path -> new AuditFile(path, settings));
        this.reads = settings.reads();
        var custom = environment.getProperty("server.tomcat.remoteip.remote-ip-header", FORWARDED_FOR);
        forwarded = List.of("Forwarded", FORWARDED_FOR, custom);
    }

    /** How many lines were lost since the start. */
    public double lost() {
        return file.map(AuditFile::lost).orElse(0L);
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (file.isEmpty() || !ApiPaths.isOfApi(request)) {
            chain.doFilter(request, response);
            return;
        }
        var audited = new AuditedResponse(request, response);
        try {
            chain.doFilter(request, ApiPaths.decoded(request).endsWith(STREAM) ? audited : response);
        } catch (IOException | ServletException | RuntimeException failed) {
            if (response.getStatus() < HttpServletResponse.SC_BAD_REQUEST) {
                response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR); // Tomcat does so only after this
            }
            throw failed;
        } finally {
            audited.write();
        }
    }

    /** Whether it writes a log at all. */
    public boolean isEnabled() {
        return file.isPresent();
    }

    /** Only Tomcat knows whether to believe a proxy. */
    @Override
    public boolean accepts(HttpServletRequest request) {
        return forwarded.stream().allMatch(header -> request.getHeader(header) == null);
    }

    @Override
    public void ended(HttpServletRequest request, HttpServletResponse response) {
        write(request, response);
    }

    /** Writes the line of a request once. A stream may last for hours, so its line is written when it begins. */
    private final class AuditedResponse extends HttpServletResponseWrapper {

        private final HttpServletRequest request;
        private boolean isWritten;

        private AuditedResponse(HttpServletRequest request, HttpServletResponse response) {
            super(response);
            this.request = request;
        }

        @Override
        public void flushBuffer() throws IOException {
            write();
            super.flushBuffer();
        }

        private void write() {
            if (!isWritten) {
                isWritten = true;
                AuditFilter.this.write(request, (HttpServletResponse) getResponse());
            }
        }
    }

    private void write(HttpServletRequest request, HttpServletResponse response) {
        int status = response.getStatus();
        boolean isStranger = knowsCallers && !Caller.hasSent(request);
        // A malformed path is refused before its credentials are read.
        boolean isAllowed = isStranger
                ? status < HttpServletResponse.SC_BAD_REQUEST
                : status != HttpServletResponse.SC_UNAUTHORIZED && status != HttpServletResponse.SC_FORBIDDEN;
        boolean isRead = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
        if (isAllowed && isRead && !reads) {
            return;
        }
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("time", Instant.now().toString());
        if (!isStranger) {
            line.put("caller", Caller.of(request).name());
        }
        line.put("from", request.getRemoteAddr());
        line.put("method", cut(request.getMethod(), LONGEST_METHOD));
        line.put("path", cut(request.getRequestURI(), LONGEST_PATH));
        operation(request).ifPresent(operation -> {
            line.put("operation", operation.toString());
            line.put("names", names(operation, request).stream()
                    .limit(MultiHoldView.MOST_LOCKS)
                    .map(name -> cut(name.toString(), LONGEST_NAME))
                    .toList());
        });
        line.put("allowed", isAllowed);
        line.put("status", status);
        Optional.ofNullable(response.getHeader("Synod-Position"))
                .ifPresent(position -> line.put("position", Long.parseLong(position)));
        String text = mapper.writeValueAsString(line);
        file.ifPresent(isStranger ? written -> written.writeOfStranger(text) : written -> written.write(text));
    }

    private static String cut(String text, int longest) {
        return text.substring(0, Math.min(longest, text.length()));
    }

    private static Optional<Operation> operation(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE) instanceof HandlerMethod endpoint
                ? Optional.ofNullable(endpoint.getMethodAnnotation(RequiresRight.class)).map(RequiresRight::value)
                : Optional.empty();
    }

    private static List<?> names(Operation operation, HttpServletRequest request) {
        if (request.getAttribute(NAMES) instanceof List<?> names) {
            return names;
        }
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                        && variables.get(operation.kind().one()) instanceof String name
                ? List.of(name)
                : List.of();
    }

    /** Not in the constructor: if the start fails before this call, Tomcat does not call {@link #destroy} either. */
    @Override
    public void init() {
        file.ifPresent(AuditFile::startWriting);
    }

    @Override
    public void destroy() {
        file.ifPresent(AuditFile::close);
    }
}

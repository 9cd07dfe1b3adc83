package dev.synod.spring.internal.dashboard;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.SynodException;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.client.internal.json.PlainJson;
import dev.synod.dashboard.internal.DashboardFiles;
import dev.synod.spring.internal.dashboard.DashboardRequest.Csrf;
import dev.synod.spring.internal.operator.EndpointAccess;
import dev.synod.spring.internal.operator.Operators;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import tools.jackson.core.JacksonException;

/** Answers the requests below the endpoint's path: the page, who uses it, and the {@link OperatorRoute}s. */
final class Dashboard {

    /** A form cannot send this header, and a script of another origin may only if the application allows that. */
    private static final String OF_SCRIPTS = "X-Requested-With";

    private static final PathPattern FILES = PathPatternParser.defaultInstance.parse("/dashboard/{*name}");

    private final Map<OperatorRoute, PathPattern> routes = new EnumMap<>(OperatorRoute.class);
    private final DashboardFiles files = new DashboardFiles();
    private final Operators operators;
    private final EndpointAccess access;
    private final EventValues values;

    Dashboard(Operators operators, EndpointAccess access, EventValues values) {
        this.operators = operators;
        this.access = access;
        this.values = values;
        for (var route : OperatorRoute.values()) {
            routes.put(route, PathPatternParser.defaultInstance.parse(route.path()));
        }
    }

    /** It may block. */
    ResponseEntity<byte[]> serve(DashboardRequest request) {
        try {
            var page = request.method().equals("GET") ? page(request) : Optional.<ResponseEntity<byte[]>>empty();
            return page.orElseGet(() -> operate(request));
        } catch (SynodException failed) {
            var problem = Operators.problem(failed);
            return json(ResponseEntity.status(problem.status()), MediaType.APPLICATION_PROBLEM_JSON)
                    .body(bytes(Operators.json(problem)));
        }
    }

    /** All addresses in the page are relative, and so is the redirect. So no context path or proxy matters. */
    private Optional<ResponseEntity<byte[]>> page(DashboardRequest request) {
        return switch (request.path().value()) {
            case "" -> Optional.of(ResponseEntity.status(HttpStatus.FOUND)
                    .header("Location", request.root() + "/")
                    .build());
            case "/" -> Optional.of(files.pageOfApplication());
            case "/caller" -> Optional.of(json(ResponseEntity.ok(), MediaType.APPLICATION_JSON).body(caller(request)));
            default -> Optional.ofNullable(FILES.matchAndExtract(request.path()))
                    .map(match -> match.getUriVariables().getOrDefault("name", "").replaceFirst("^/", ""))
                    .flatMap(files::file)
                    .map(file -> unlessKnown(file, request));
        };
    }

    private static ResponseEntity<byte[]> unlessKnown(ResponseEntity<byte[]> file, DashboardRequest request) {
        return request.header("If-None-Match").filter(tag -> tag.equals(file.getHeaders().getETag())).isPresent()
                ? ResponseEntity.status(HttpStatus.NOT_MODIFIED).headers(file.getHeaders()).build()
                : file;
    }

    private byte[] caller(DashboardRequest request) {
        var caller = new LinkedHashMap<String, @Nullable Object>();
        caller.put("user", request.user().orElse(null));
        caller.put("refusal", access.allowsChanges() ? null : access.refusal().detail());
        caller.put("csrf", ApiRecords.answer(access.allowsChanges() ? request.csrf().get() : Csrf.NONE));
        return bytes(caller);
    }

    private ResponseEntity<byte[]> operate(DashboardRequest request) {
        var answer = operators.send(parse(request));
        var status = ResponseEntity.status(answer.json().isPresent() ? HttpStatus.OK : HttpStatus.NO_CONTENT)
                .header("Synod-Position", Long.toString(answer.position()));
        return answer.json()
                .map(body -> json(status, MediaType.APPLICATION_JSON).body(bytes(values.in(body, request.security()))))
                .orElseGet(status::build);
    }

    private OperatorRequest parse(DashboardRequest request) {
        var route = routes.keySet().stream()
                .filter(one -> one.method().equals(request.method()) && pattern(one).matches(request.path()))
                .findFirst()
                .orElseThrow(() -> refused(
                        ProblemType.NOT_FOUND, "An application serves only what operators need, and this is not."));
        if (!route.isRead() && !access.allowsChanges()) {
            throw new SynodException.Refused(ProblemType.FORBIDDEN, access.refusal());
        }
        if (!route.isRead() && request.header(OF_SCRIPTS).isEmpty()) {
            throw refused(ProblemType.FORBIDDEN, "A change needs the header " + OF_SCRIPTS + ", with any value.");
        }
        var query = new HashMap<>(request.query());
        if (!route.isRead()) {
            query.keySet().removeAll(request.csrf().get().query().keySet());
        }
        if (!route.parameters().containsAll(query.keySet())) {
            throw refused(ProblemType.INVALID_REQUEST, "Here, this request takes the query " + route.parameters());
        }
        var variables = Objects.requireNonNull(pattern(route).matchAndExtract(request.path())).getUriVariables();
        return new OperatorRequest(
                route,
                route.variables().stream().map(name -> variables.getOrDefault(name, "")).toList(),
                query,
                route.body().map(type -> body(request.body(), type)),
                request.header("Idempotency-Key"),
                request.user());
    }

    private PathPattern pattern(OperatorRoute route) {
        return Objects.requireNonNull(routes.get(route));
    }

    /** A mistyped field must not be ignored: without {@code sequence}, a request means all dead letters. */
    private static Object body(String text, Class<?> type) {
        if (text.length() > DashboardRequest.LARGEST_BODY) {
            throw refused(ProblemType.TOO_LARGE, "The body may have " + DashboardRequest.LARGEST_BODY + " bytes.");
        }
        var fields = Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
        try {
            if (PlainJson.read(text) instanceof Map<?, ?> given && fields.containsAll(given.keySet())) {
                return ApiRecords.read(given, type);
            }
        } catch (JacksonException | IllegalArgumentException malformed) {
            // The answer is the same as for an unknown field.
        }
        throw refused(ProblemType.INVALID_REQUEST, "The body must be a JSON object with the fields " + fields + ".");
    }

    private static SynodException refused(ProblemType type, String detail) {
        return new SynodException.Refused(type, Problem.of(type, detail, Map.of()));
    }

    private static ResponseEntity.BodyBuilder json(ResponseEntity.BodyBuilder answer, MediaType type) {
        return answer.contentType(type)
                .cacheControl(CacheControl.noStore())
                .header("X-Content-Type-Options", "nosniff");
    }

    private static byte[] bytes(@Nullable Object json) {
        return PlainJson.write(json).getBytes(StandardCharsets.UTF_8);
    }
}

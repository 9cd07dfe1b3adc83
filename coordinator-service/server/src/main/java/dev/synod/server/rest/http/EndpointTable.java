package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.service.InvalidRequestException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import org.springframework.web.util.pattern.PathPattern;
import tools.jackson.databind.json.JsonMapper;

/** The endpoints of the API, as Spring Web has found them in the controllers. */
public final class EndpointTable {

    /** The first segment of each path of the API. */
    static final String ROOT = "v1";

    static final List<String> DOCUMENT = List.of(ROOT, "openapi.json");

    /** By the number of their segments. */
    private final Map<Integer, List<ApiEndpoint>> endpoints = new HashMap<>();

    public EndpointTable(Map<RequestMappingInfo, HandlerMethod> found, JsonMapper mapper) {
        found.forEach((mapping, handler) -> mapping.getPatternsCondition().getPatterns().stream()
                .map(PathPattern::getPatternString)
                .filter(path -> path.startsWith("/" + ROOT + "/") && !path.equals("/" + String.join("/", DOCUMENT)))
                .map(path -> new ApiEndpoint(path, mapping, handler, mapper))
                .forEach(one -> endpoints.computeIfAbsent(one.segments().size(), _ -> new ArrayList<>()).add(one)));
        // A path with fewer variables is more specific.
        var byVariables =
                Comparator.comparingInt((ApiEndpoint one) -> StringUtils.countOccurrencesOf(one.pattern(), "{"));
        endpoints.values().forEach(list -> list.sort(byVariables.thenComparingInt(one -> one.consumed().size())));
    }

    /** Empty if the request's path, method or media types fit none. */
    Optional<ApiEndpoint> find(RestRequest request) {
        try {
            for (var endpoint : ofSameLength(request)) {
                if (endpoint.isAt(request.head().segments())
                        && endpoint.allows(request.method())
                        && endpoint.consumes(request)
                        && endpoint.produces(request)) {
                    return Optional.of(endpoint);
                }
            }
            return Optional.empty();
        } catch (InvalidRequestException malformed) {
            return Optional.empty(); // the checks come first, and answerWithout finds it again
        }
    }

    private List<ApiEndpoint> ofSameLength(RestRequest request) {
        return request.isOfApi() ? endpoints.getOrDefault(request.head().segments().size(), List.of()) : List.of();
    }

    /**
     * Answers OPTIONS, which has no endpoint.
     *
     * @throws InvalidRequestException for any other request without one, with the reason
     */
    void answerWithout(RestRequest request, RestResponse response) {
        var atPath = ofSameLength(request).stream().filter(one -> one.isAt(request.head().segments())).toList();
        var allowing = atPath.stream().filter(one -> one.allows(request.method())).toList();
        if (atPath.isEmpty()) {
            throw new InvalidRequestException(HttpProblems.byStatus(404));
        }
        if (allowing.isEmpty()) {
            var methods = atPath.stream().flatMap(one -> one.methods().stream()).distinct().sorted().toList();
            response.setHeader("Allow", StringUtils.collectionToDelimitedString(methods, ", "));
            if (request.method().equals("OPTIONS")) {
                return;
            }
            throw refused(
                    ProblemType.METHOD_NOT_ALLOWED,
                    request.method() + " is not supported here. Use one of " + methods + ".");
        }
        var consuming = allowing.stream().filter(one -> one.consumes(request)).toList();
        if (consuming.isEmpty()) {
            var types = allowing.stream().flatMap(one -> one.consumed().stream()).toList();
            response.setHeader("Accept", MediaType.toString(types));
            throw refused(ProblemType.UNSUPPORTED_MEDIA_TYPE, "The body must have one of the types " + types + ".");
        }
        var _ = MediaTypes.accepted(request); // throws if it is malformed
        var available = consuming.getFirst().produced();
        throw refused(ProblemType.NOT_ACCEPTABLE, "The answer is available as " + available + ".");
    }

    private static InvalidRequestException refused(ProblemType type, String detail) {
        return new InvalidRequestException(Problem.of(type, detail, Map.of()));
    }
}

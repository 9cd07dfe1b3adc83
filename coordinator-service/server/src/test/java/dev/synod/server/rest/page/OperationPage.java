package dev.synod.server.rest.page;

import dev.synod.api.Election;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.event.ClusterChanges;
import dev.synod.api.event.Event;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OneOrMore;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.examples.Example;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.BinarySchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.method.HandlerMethod;
import tools.jackson.databind.json.JsonMapper;

/** What the page says of one endpoint: made from its annotations, since a reply does not tell its type. */
final class OperationPage implements GlobalOperationCustomizer {

    private static final String JSON = "application/json";
    private static final String FILE = "application/octet-stream";
    private static final String EVENTS = "text/event-stream";

    private static final List<String> CLOUD_EVENTS = List.of(MediaTypes.CLOUD_EVENT, MediaTypes.CLOUD_EVENTS);

    /** The first lines of an event, by what it contains. */
    private static final Map<Class<?>, String> STREAMED = Map.of(
            Election.class, "event: leader\nid: 1080\n",
            Event.class, "event: order.placed\nid: 812\n",
            ClusterChanges.class, "event: cluster\n");

    private final RecordSchemas schemas;
    private final JsonMapper mapper;

    OperationPage(RecordSchemas schemas, JsonMapper mapper) {
        this.schemas = schemas;
        this.mapper = mapper;
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod handler) {
        ApiOperation answers = handler.getMethodAnnotation(ApiOperation.class);
        if (answers == null) {
            return operation;
        }
        String room = handler.getBeanType().getSimpleName().replace("Controller", "");
        operation.setOperationId(handler.getMethod().getName() + room);
        // Swagger UI shows a summary as it is, and a description as Markdown.
        String first = answers.description().split("(?<=\\.) ", 2)[0];
        operation.setSummary(first.replace("`", ""));
        operation.setDescription(first.equals(answers.description()) ? null : answers.description());
        takes(handler).forEach(operation::addParametersItem);
        body(handler).ifPresent(operation::setRequestBody);
        operation.setResponses(responses(answers, handler));
        return operation;
    }

    private static List<Parameter> takes(HandlerMethod handler) {
        List<Parameter> all = new ArrayList<>();
        AcceptsParameters takes = handler.getMethodAnnotation(AcceptsParameters.class);
        if (takes != null) {
            Arrays.stream(takes.value()).map(OperationPage::parameter).forEach(all::add);
        }
        all.add(new Parameter()
                .in("header")
                .name("Synod-After")
                .description("The answer is based on at least this position; 504 where it is not learned within 5 s.")
                .schema(new StringSchema()));
        all.add(new Parameter()
                .in("header")
                .name("Synod-Timeout")
                .description("How long the client still listens. After that time, the request is not carried out.")
                .example("800ms")
                .schema(new StringSchema()));
        return all;
    }

    private static Parameter parameter(ApiParameter parameter) {
        return new Parameter()
                .in(switch (parameter.place()) {
                    case QUERY -> "query";
                    case HEADER -> "header";
                })
                .name(parameter.text())
                .description(parameter.description())
                .example(parameter.example())
                .schema(new StringSchema());
    }

    private Optional<RequestBody> body(HandlerMethod handler) {
        for (MethodParameter parameter : handler.getMethodParameters()) {
            var annotation =
                    parameter.getParameterAnnotation(org.springframework.web.bind.annotation.RequestBody.class);
            if (annotation != null) {
                var others = takesSeveral(handler) ? CLOUD_EVENTS : List.<String>of();
                return Optional.of(new RequestBody()
                        .required(annotation.required())
                        .content(withOthers(request(parameter.getParameterType()), others)));
            }
        }
        return Optional.empty();
    }

    private ApiResponses responses(ApiOperation answers, HandlerMethod handler) {
        ApiResponses responses = new ApiResponses();
        responses.addApiResponse(Integer.toString(answers.status()), success(answers, handler));
        Map<Integer, List<ProblemType>> byStatus = new TreeMap<>();
        problems(answers, handler)
                .forEach(type -> byStatus.computeIfAbsent(type.status(), status -> new ArrayList<>()).add(type));
        byStatus.forEach((status, types) -> responses.addApiResponse(Integer.toString(status), failure(types)));
        return responses;
    }

    private ApiResponse success(ApiOperation answers, HandlerMethod handler) {
        ApiResponse response = new ApiResponse()
                .description(answers.description())
                .addHeaderObject(
                        "Synod-Position",
                        new Header()
                                .description("The answer is based on every decree up to this slot.")
                                .schema(new StringSchema()))
                .addHeaderObject(
                        "Synod-First-Position",
                        new Header()
                                .description("Where the cluster began, then those that it was restored from.")
                                .schema(new StringSchema()));
        if (answers.status() == 201) {
            response.addHeaderObject("Location", new Header().description("Where it is.").schema(new StringSchema()));
        }
        GetMapping get = handler.getMethodAnnotation(GetMapping.class);
        boolean streams = get != null && Arrays.asList(get.produces()).contains(EVENTS);
        boolean isFile = answers.body() == byte[].class;
        if (isFile) {
            response.addHeaderObject(
                            "Repr-Digest",
                            new Header().description("The bytes' SHA-256 (RFC 9530).").schema(new StringSchema()))
                    .setContent(new Content().addMediaType(FILE, new MediaType().schema(new BinarySchema())));
        } else if (streams) {
            response.setContent(new Content().addMediaType(EVENTS, events(answers.body())));
        } else if (answers.body() != Void.class) {
            var json = json(answers.body());
            if (takesSeveral(handler)) {
                json.schema(RecordSchemas.oneOrMore(json.getSchema()));
            }
            response.setContent(withOthers(json, get == null ? List.of() : List.of(get.produces())));
        }
        return response;
    }

    private static boolean takesSeveral(HandlerMethod handler) {
        return Arrays.stream(handler.getMethod().getParameterTypes())
                .anyMatch(type -> type.isAnnotationPresent(OneOrMore.class));
    }

    /** Other formats have their own specifications, so the page gives only their outer form. */
    private static Content withOthers(MediaType json, List<String> types) {
        var content = new Content().addMediaType(JSON, json);
        for (var type : types) {
            var form = type.endsWith("-batch+json") ? "array" : type.endsWith("json") ? "object" : "string";
            content.putIfAbsent(type, new MediaType().schema(RecordSchemas.ofType(form)));
        }
        return content;
    }

    private MediaType events(Class<?> body) {
        return new MediaType()
                .schema(new StringSchema())
                .example(STREAMED.getOrDefault(body, "") + "data: "
                        + Examples.of(body).map(mapper::writeValueAsString).orElse("") + "\n\n");
    }

    private MediaType request(Class<?> body) {
        OneOrMore either = body.getAnnotation(OneOrMore.class);
        if (either == null) {
            return json(body);
        }
        MediaType json = json(either.value());
        return json.schema(RecordSchemas.oneOrMore(json.getSchema()));
    }

    private MediaType json(Class<?> body) {
        MediaType json = new MediaType().schema(schemas.of(body));
        Examples.of(body).ifPresent(example -> json.setExample(plain(example)));
        return json;
    }

    private ApiResponse failure(List<ProblemType> types) {
        Schema<?> schema = schemas.of(Problem.class);
        MediaType json = new MediaType().schema(schema);
        types.forEach(type -> json.addExamples(type.name(), new Example().value(plain(Examples.of(type)))));
        return new ApiResponse()
                .description(types.stream().map(OperationPage::line).collect(Collectors.joining("\n")))
                .content(new Content().addMediaType("application/problem+json", json));
    }

    private static String line(ProblemType type) {
        return "- `" + type.urn() + "`: " + type.happened().sentence() + "; " + type.retry().sentence() + ".";
    }

    private static List<ProblemType> problems(ApiOperation answers, HandlerMethod handler) {
        List<ProblemType> problems = new ArrayList<>(List.of(answers.problems()));
        problems.add(ProblemType.INVALID_REQUEST);
        problems.add(ProblemType.NOT_ACCEPTABLE);
        problems.add(ProblemType.NOT_CAUGHT_UP);
        problems.add(ProblemType.INTERNAL);
        problems.add(ProblemType.OVERLOADED);
        problems.add(ProblemType.UNAUTHENTICATED); // where callers are set
        problems.add(ProblemType.FORBIDDEN);
        if (answers.requires() == ApiOperation.Requirement.QUORUM) {
            problems.add(ProblemType.NO_QUORUM);
        }
        if (!handler.hasMethodAnnotation(GetMapping.class)) {
            problems.add(ProblemType.UNKNOWN_OUTCOME);
            problems.add(ProblemType.UNSUPPORTED_MEDIA_TYPE);
            problems.add(ProblemType.TOO_LARGE);
        }
        return problems.stream().distinct().sorted().toList();
    }

    /** As maps and lists: the page's writer knows nothing of how the API writes records. */
    private Object plain(Record example) {
        return mapper.readValue(mapper.writeValueAsString(example), Object.class);
    }
}

package dev.synod.server.rest.page;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.RestRequest;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.Paths;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import io.swagger.v3.oas.models.tags.Tag;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/** What makes the page, as Spring beans beside those of the API. */
@Configuration(proxyBeanMethods = false)
public class PageConfiguration {

    private static final String ABOUT =
            """
            Sessions, fenced locks and elections over a cluster that agrees by Paxos.

            Resources are named by their clients and changed by PUT and DELETE: the same request again answers with \
            the same hold and the same fencing token. `position` is the slot of the ledger at which a thing became \
            true, and the only clock here that orders anything; fields that end in `At` are for people to read. Names \
            are `[A-Za-z0-9][A-Za-z0-9._:-]{0,199}`; durations are whole numbers with `ms`, `s`, `m` or `h`, or \
            ISO-8601. Reads are linearizable unless they say `consistency=local`.

            Errors are `application/problem+json` (RFC 9457). Each `type` says whether the request may have taken \
            effect, and whether to send it again.

            <details><summary>All types of errors</summary>

            | Type | Status | Effect | What to do |
            |---|---|---|---|
            """;

    /** Endpoints that the page shows together, by the first part of their paths. */
    private record Group(String title, List<String> parts) {}

    /** In the page's order. Endpoints that no group names are in the last one. */
    private static final List<Group> GROUPS = List.of(
            new Group("Locks", List.of("locks", "holds")),
            new Group("Elections", List.of("elections")),
            new Group("Sessions", List.of("sessions")),
            new Group("Jobs", List.of("jobs")),
            new Group("Events", List.of("topics", "events", "stamps")),
            new Group("Many commands", List.of("commands")),
            new Group("Cluster", List.of("cluster")));

    private static final List<String> PARTS =
            GROUPS.stream().flatMap(group -> group.parts().stream()).toList();

    @Bean
    RecordSchemas recordSchemas() {
        return new RecordSchemas();
    }

    @Bean
    GlobalOperationCustomizer operationPage(RecordSchemas schemas, JsonMapper mapper) {
        return new OperationPage(schemas, mapper);
    }

    @Bean
    OpenApiCustomizer wholePage(RecordSchemas schemas) {
        return api -> describe(api, schemas);
    }

    /**
     * Tells springdoc of the endpoints: it looks for {@code @RestController}, and these are not served by WebFlux.
     * The page shows one body a path and method, that of the API's own JSON, so an
     * endpoint for other types alone is left out.
     */
    @Autowired
    void find(@Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(RestRequest.class);
        mappings.getHandlerMethods().forEach((mapping, handler) -> {
            var types = mapping.getConsumesCondition().getConsumableMediaTypes();
            if (handler.hasMethodAnnotation(ApiOperation.class)
                    && (types.isEmpty() || types.contains(MediaType.APPLICATION_JSON))) {
                SpringDocUtils.getConfig().addRestControllers(handler.getBeanType());
            }
        });
    }

    private static void describe(OpenAPI api, RecordSchemas schemas) {
        api.setInfo(new Info()
                .title("Synod")
                .version("v1")
                .description(ABOUT
                        + Arrays.stream(ProblemType.values())
                                .map(PageConfiguration::row)
                                .collect(Collectors.joining())
                        + "\n</details>"));
        // The server that shows the document, not the one that generated it.
        api.setServers(List.of(new Server().url("/")));
        order(api);
        if (api.getComponents() == null) {
            api.setComponents(new Components());
        }
        // In place of what springdoc made of the same records.
        api.getComponents().setSchemas(new LinkedHashMap<>());
        schemas.named().forEach(api.getComponents()::addSchemas);
        var token = new SecurityScheme()
                .type(SecurityScheme.Type.HTTP)
                .scheme("bearer")
                .description("Of `synod token`, where this instance knows its callers; else nothing is asked for.");
        api.getComponents().addSecuritySchemes("token", token);
        api.setSecurity(List.of(new SecurityRequirement().addList("token"), new SecurityRequirement()));
    }

    private static String row(ProblemType type) {
        return "| `%s` | %d | %s | %s |\n"
                .formatted(type.urn(), type.status(), type.happened().sentence(), type.retry().sentence());
    }

    /** Puts endpoints into their groups, and both into the page's order. */
    private static void order(OpenAPI api) {
        api.setTags(GROUPS.stream().map(group -> new Tag().name(group.title())).toList());
        Paths sorted = new Paths();
        api.getPaths().entrySet().stream()
                .sorted(Comparator.comparingInt((Map.Entry<String, PathItem> path) -> place(path.getKey()))
                        .thenComparing(Map.Entry::getKey))
                .forEach(path -> sorted.addPathItem(path.getKey(), path.getValue()));
        sorted.forEach((path, item) -> item.readOperations()
                .forEach(operation -> operation.setTags(List.of(group(path).title()))));
        api.setPaths(sorted);
    }

    private static Group group(String path) {
        return GROUPS.stream()
                .filter(group -> group.parts().contains(part(path)))
                .findFirst()
                .orElseGet(GROUPS::getLast);
    }

    private static int place(String path) {
        int place = PARTS.indexOf(part(path));
        return place < 0 ? PARTS.size() : place;
    }

    /** The part behind the version: {@code locks} of {@code /v1/locks/{lock}}. */
    private static String part(String path) {
        return path.split("/", 4)[2];
    }
}

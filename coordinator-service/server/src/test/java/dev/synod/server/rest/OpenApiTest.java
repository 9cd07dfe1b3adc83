package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.AbortedCalls;
import dev.synod.api.Candidate;
import dev.synod.api.Cluster;
import dev.synod.api.CommandAnswers;
import dev.synod.api.DueRuns;
import dev.synod.api.Election;
import dev.synod.api.ElectionPage;
import dev.synod.api.Explanation;
import dev.synod.api.FinishedUpgrade;
import dev.synod.api.FiringPage;
import dev.synod.api.Hold;
import dev.synod.api.Job;
import dev.synod.api.JobNews;
import dev.synod.api.JobPage;
import dev.synod.api.JobPause;
import dev.synod.api.KeyFirings;
import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import dev.synod.api.LongestWaits;
import dev.synod.api.Members;
import dev.synod.api.MultiHold;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroupPage;
import dev.synod.api.ProblemList;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.api.RunRequest;
import dev.synod.api.Session;
import dev.synod.api.SessionPage;
import dev.synod.api.Vacancy;
import dev.synod.api.Waits;
import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.ClusterChanges;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorList;
import dev.synod.api.event.CursorPage;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.EventRelation;
import dev.synod.api.event.Neighbours;
import dev.synod.api.event.SettledLetters;
import dev.synod.api.event.TopicPage;
import dev.synod.api.operator.ApplicationWork;
import dev.synod.api.operator.Checkup;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.page.PageConfiguration;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The API's own page, made of the code that it describes. With {@code -Dsynod.write=true} its file is written. */
@RestDoorTest
@Import(PageConfiguration.class)
@TestPropertySource(
        properties = {
            "springdoc.api-docs.enabled=true",
            "springdoc.api-docs.path=" + OpenApiTest.MADE,
            "springdoc.paths-to-match=/v1/**",
            "springdoc.writer-with-default-pretty-printer=true"
        })
class OpenApiTest {

    static final String MADE = "/made/openapi.json";

    private static final Path FILE =
            Path.of("src", "main", "resources", "dev", "synod", "server", "rest", "openapi.json");

    private static final String WRITE = "mvn -pl coordinator-service/server -am test -Dtest=OpenApiTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dsynod.write=true";

    private static final Map<String, Class<?>> RECORDS = Stream.of(
                    Session.class,
                    SessionPage.class,
                    Hold.class,
                    CommandAnswers.class,
                    Lock.class,
                    LockPage.class,
                    LongestWaits.class,
                    Candidate.class,
                    Election.class,
                    ElectionPage.class,
                    PartitionGroup.class,
                    PartitionGroupPage.class,
                    KeyFirings.class,
                    Cluster.class,
                    Members.class,
                    FinishedUpgrade.class,
                    MultiHold.class,
                    Run.class,
                    RunPage.class,
                    Job.class,
                    FiringPage.class,
                    DueRuns.class,
                    JobNews.class,
                    AbortedCalls.class,
                    RunRequest.class,
                    Vacancy.class,
                    JobPage.class,
                    JobPause.class,
                    Checkup.class,
                    ApplicationWork.class,
                    SettledLetters.class,
                    ClusterChanges.class,
                    Waits.class,
                    Explanation.class,
                    ProblemList.class,
                    Event.class,
                    EventPage.class,
                    TopicPage.class,
                    CursorList.class,
                    CursorPage.class,
                    BatchReceipt.class,
                    Neighbours.class,
                    EventRelation.class,
                    Cursor.class)
            .collect(Collectors.toMap(Class::getSimpleName, Function.identity()));

    @Autowired
    private Http http;

    @Autowired
    private JsonMapper mapper;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    private RequestMappingHandlerMapping mappings;

    private JsonNode page() {
        return http.get(MADE).is(200).json();
    }

    @Test
    void isTheFileThatWasReviewed() throws IOException {
        String made = http.get(MADE).is(200).response().body() + "\n";
        if (Boolean.getBoolean("synod.write")) {
            Files.writeString(FILE, made);
        }

        assertThat(FILE)
                .as("the API has changed: %s writes the document again, for a review", WRITE)
                .hasContent(made);
    }

    @Test
    void isServedFromThatFile() throws IOException {
        var served = http.get("/v1/openapi.json").is(200);

        assertThat(served.header("Content-Type")).contains("application/json");
        assertThat(served.response().body())
                .isEqualTo(new ClassPathResource("openapi.json", OpenApiTest.class).getContentAsString(UTF_8));
    }

    @Test
    void namesNoHost() {
        assertThat(page().path("servers").valueStream().map(server -> server.path("url").asString()))
                .containsExactly("/");
    }

    @Test
    void isOpenApi31() {
        assertThat(page().path("openapi").asString()).startsWith("3.1");
    }

    @Test
    void listsEveryMappedPathAndMethod() {
        Set<String> mapped = new TreeSet<>();
        mappings.getHandlerMethods().forEach((mapping, handler) -> {
            if (handler.getBeanType().getPackageName().startsWith(SessionController.class.getPackageName())
                    && handler.hasMethodAnnotation(ApiOperation.class)) {
                Mappings.paths(mapping)
                        .forEach(path -> mapping.getMethodsCondition()
                                .getMethods()
                                .forEach(method -> mapped.add(method + " " + path)));
            }
        });
        Set<String> listed = new TreeSet<>();
        page().path("paths").propertyStream().forEach(path -> path.getValue()
                .propertyNames()
                .forEach(method -> listed.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));

        assertThat(listed).isEqualTo(mapped).contains("PUT /v1/locks/{lock}/holds/{hold}").hasSizeGreaterThan(18);
    }

    @Test
    void tellsOfEachErrorTypeWhetherItMayHaveHappenedAndBeTriedAgain() {
        var page = page();
        String about = page.path("info").path("description").asString();

        for (ProblemType type : ProblemType.values()) {
            assertThat(about.lines())
                    .contains("| `%s` | %d | %s | %s |".formatted(
                            type.urn(), type.status(), type.happened().sentence(), type.retry().sentence()));
        }
        assertThat(page.path("components").path("schemas").path("Problem").path("properties").path("type").path("enum")
                        .valueStream()
                        .map(JsonNode::asString))
                .hasSize(ProblemType.values().length);
    }

    @Test
    void beginsWithLocksAndEndsWithTheCluster() {
        var page = page();
        var groups = page.path("tags").valueStream().map(tag -> tag.path("name").asString()).toList();
        var shown = page.path("paths")
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .map(operation -> operation.path("tags").path(0).asString())
                .distinct();

        assertThat(groups).startsWith("Locks").endsWith("Cluster");
        assertThat(shown).containsExactlyElementsOf(groups);
        assertThat(page.path("paths").propertyNames()).startsWith("/v1/locks", "/v1/locks/{lock}");
    }

    /** Swagger UI renders Markdown in descriptions, but not in summaries. */
    @Test
    void hasOnePlainSentenceAsTheSummaryOfEachEndpoint() {
        page().path("paths").forEach(path -> path.forEach(operation -> assertThat(
                        operation.path("summary").asString())
                .endsWith(".")
                .doesNotContain("`", ". ")));
        var move = page().path("paths").path("/v1/topics/{topic}/consumers/{consumer}").path("put");
        assertThat(move.path("description").asString()).contains("`rewind=true`");
    }

    @Test
    void listsTheErrorsOfEachEndpointUnderTheirStatus() {
        var responses = page().path("paths").path("/v1/locks/{lock}/holds/{hold}").path("put").path("responses");

        assertThat(responses.propertyNames())
                .containsExactlyInAnyOrder(
                        "200", "400", "401", "403", "404", "406", "409",
                        "410", "413", "415", "429", "500", "503", "504");
        assertThat(responses.path("409").path("description").asString())
                .contains("urn:synod:error:lock-unavailable", "urn:synod:error:hold-conflict");
        assertThat(responses.path("409").path("content").propertyNames()).containsExactly("application/problem+json");
    }

    @Test
    void takesATokenWhereCallersAreKnownAndNothingWhereNot() {
        var page = page();

        assertThat(page.path("components").path("securitySchemes").path("token").path("scheme").asString())
                .isEqualTo("bearer");
        assertThat(page.path("security").valueStream().map(JsonNode::toString))
                .containsExactly("{\"token\":[]}", "{}");
    }

    @Test
    void showsExamplesThatAreWhatTheApiWrites() {
        Set<String> shown = new HashSet<>();
        eachResponse((status, response) -> {
            JsonNode json = response.path("content").path("application/json");
            if (!json.isMissingNode()) {
                String name = json.path("schema").findValue("$ref").asString().replace("#/components/schemas/", "");
                Class<?> record = RECORDS.get(name);
                assertThat(record).as(name).isNotNull();
                Object read = mapper.treeToValue(json.path("example"), record);
                assertThat(mapper.valueToTree(read).toString()).isEqualTo(json.path("example").toString());
                shown.add(name);
            }
        });
        assertThat(shown).containsExactlyInAnyOrderElementsOf(RECORDS.keySet());
    }

    @Test
    void showsErrorsThatSayTheirOwnStatus() {
        eachResponse((status, response) -> response.path("content")
                .path("application/problem+json")
                .path("examples")
                .forEach(example -> assertThat(example.path("value").path("status").asString()).isEqualTo(status)));
    }

    @Test
    void hasASchemaForEachThatItRefersTo() {
        var page = page();
        Set<String> referred = new TreeSet<>();
        var references = Pattern.compile("\"\\$ref\":\"#/components/schemas/([^\"]+)\"").matcher(page.toString());
        while (references.find()) {
            referred.add(references.group(1));
        }

        assertThat(page.path("components").path("schemas").propertyNames()).containsAll(referred);
        assertThat(referred).contains("HoldRequest", "Problem", "CandidateRequest");
    }

    @Test
    void saysWhatARecordMustHaveAndMayLeaveOut() {
        var schemas = page().path("components").path("schemas");

        var hold = schemas.path("Hold");
        assertThat(hold.path("required").valueStream().map(JsonNode::asString))
                .containsExactlyInAnyOrder("lock", "hold", "session", "mode", "state");
        var lock = schemas.path("Lock");
        assertThat(lock.path("required").size()).isEqualTo(5);
        assertThat(lock.path("properties").path("fencingToken").path("type").valueStream().map(JsonNode::asString))
                .containsExactlyInAnyOrder("integer", "null");
        var request = schemas.path("HoldRequest");
        assertThat(request.path("properties").has("wait")).isTrue();
        assertThat(request.path("additionalProperties").asBoolean()).isFalse();
    }

    @Test
    void isShownAtDocs() {
        var location = http.get("/docs").is(302).header("Location").orElseThrow();
        assertThat(URI.create("/prefix/docs").resolve(location)).hasPath("/prefix/swagger-ui/index.html");
        var place = URI.create("/docs").resolve(location).getPath();
        var page = http.get(place).is(200).response().body();
        var files = Pattern.compile("(?:src|href)=\"([^\"]+)\"")
                .matcher(page)
                .results()
                .map(file -> file.group(1));

        assertThat(files)
                .contains("./swagger-initializer.js", "./swagger-ui.css")
                .allSatisfy(file -> http.get(URI.create(place).resolve(file).getPath()).is(200));
        assertThat(http.get("/swagger-ui/swagger-initializer.js").response().body()).contains("'../v1/openapi.json'");
    }

    @Test
    void isTheOnlyThingShownFromFiles() {
        http.get("/swagger-ui/nothing").is(ProblemType.NOT_FOUND);
        http.get("/webjars/swagger-ui/index.html").is(ProblemType.NOT_FOUND);
        http.get("/application.yaml").is(ProblemType.NOT_FOUND);
    }

    private interface Response {

        void check(String status, JsonNode response);
    }

    private void eachResponse(Response check) {
        page().path("paths").forEach(path -> path.forEach(operation -> operation
                .path("responses")
                .propertyStream()
                .forEach(response -> check.check(response.getKey(), response.getValue()))));
    }
}

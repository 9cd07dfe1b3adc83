package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.security.AuditSettings;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the audit log says of each request. */
@RestDoorTest
@Import(AuditTest.Settings.class)
@Timeout(60)
class AuditTest {

    private static final String SECRET = "shop-secret";
    private static final String OTHER_SECRET = "till-secret";
    private static final Path FILE = file();

    @Autowired
    private Http http;

    @TestConfiguration
    static class Settings {

        @Bean
        AuditSettings auditSettings() {
            return new AuditSettings(Optional.of(FILE), true, DataSize.ofMegabytes(10), Duration.ofDays(1));
        }

        @Bean
        JwtDecoder brokenIssuer() {
            return _ -> {
                throw new IllegalStateException("a defect");
            };
        }
    }

    private static Path file() {
        try {
            return Files.createTempDirectory("audit").resolve("audit.jsonl");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        registry.add("spring.main.cloud-platform", () -> "kubernetes");
        registry.add("synod.security.callers", () -> CallersUnderTest.file(
                        bearer("shop", SECRET, "sessions:open:shop*,locks:*:shop.*,topics:read:*"),
                        bearer("till", OTHER_SECRET, "locks:*:till.*"))
                .toString());
    }

    @Test
    void saysWhoDidWhatAndAtWhichPosition() {
        var held = http.send(with(SECRET, json(http.to("/v1/locks/shop.a/holds/h"), "PUT", "{\"ttl\":\"1m\"}")))
                .is(200);

        var line = line("/v1/locks/shop.a/holds/h");
        assertThat(line.path("caller").asString()).isEqualTo("shop");
        assertThat(line.path("from").asString()).isIn("127.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(line.path("method").asString()).isEqualTo("PUT");
        assertThat(line.path("operation").asString()).isEqualTo("locks:acquire");
        assertThat(line.path("names").toString()).isEqualTo("[\"shop.a\"]");
        assertThat(line.path("allowed").booleanValue()).isTrue();
        assertThat(line.path("position").asLong()).isEqualTo(held.position());
        assertThat(line.path("time").asString()).endsWith("Z");
    }

    @Test
    void eachOfManyCommandsNeedsItsOwnRightAndHasItsOwnLine() {
        var commands = CommandsTest.body(
                CommandsTest.put("shop.many", "h", "'ttl':'1m'"),
                CommandsTest.put("till.many", "h", "'ttl':'1m'"),
                CommandsTest.put("shop.more", "h", "'ttl':'1m','process':'till'"),
                CommandsTest.delete("shop;many", "h"));
        var others = CommandsTest.body(CommandsTest.delete("shop.many", "h"));

        var whole = http.send(with(SECRET, json(http.to("/v1/commands"), "POST", commands)));
        var ofOther = http.send(with(OTHER_SECRET, json(http.to("/v1/commands"), "POST", others)));
        http.send(json(http.to("/v1/commands"), "POST", others)).is(401);

        assertThat(CommandsTest.statuses(whole)).containsExactly(200, 403, 403, 400);
        assertThat(CommandsTest.statuses(ofOther)).containsExactly(403);
        var held = line("/v1/locks/shop.many/holds/h");
        assertThat(held.path("caller").asString()).isEqualTo("shop");
        assertThat(held.path("operation").asString()).isEqualTo("locks:acquire");
        assertThat(held.path("position")).isEqualTo(whole.json().at("/answers/0/position"));
        assertThat(line("/v1/locks/till.many/holds/h").path("allowed").booleanValue()).isFalse();
        assertThat(line("/v1/locks/shop;many/holds/h").path("caller").asString()).isEqualTo("shop");
        assertThat(line("/v1/commands").path("status").intValue()).as("only a refusal has a line").isEqualTo(401);
    }

    @Test
    void namesWhatIsInTheBody() {
        var locks = "{\"ttl\":\"1m\",\"locks\":[{\"lock\":\"shop.b\"},{\"lock\":\"audit\"}]}";
        http.send(with(SECRET, json(http.to("/v1/holds/both"), "PUT", locks))).is(403);

        var line = line("/v1/holds/both");
        assertThat(line.path("names").toString()).isEqualTo("[\"shop.b\",\"audit\"]");
        assertThat(line.path("allowed").booleanValue()).isFalse();
        assertThat(line.path("caller").asString()).isEqualTo("shop");
    }

    /** Otherwise a few invalid requests could push all older lines out of the log. */
    @Test
    void cutsNamesThatCannotBeValid() {
        var locks = Collections.nCopies(100, "{\"lock\":\"" + "n".repeat(5_000) + "\"}");
        http.send(with(SECRET, json(http.to("/v1/holds/huge"), "PUT", "{\"locks\":" + locks + "}")));

        assertThat(line("/v1/holds/huge").path("names").values())
                .hasSize(64)
                .allSatisfy(name -> assertThat(name.asString()).hasSize(200));

        var path = "/v1/locks/" + "n".repeat(5_000);
        http.send(with(SECRET, http.to(path).DELETE()));

        assertThat(line(path.substring(0, 500)).path("names").path(0).asString()).hasSize(200);
    }

    @Test
    void namesTheLocksOfAHoldThatTheCallerMayNotRelease() {
        var locks = "{\"ttl\":\"1m\",\"locks\":[{\"lock\":\"till.a\"},{\"lock\":\"till.b\"}]}";
        http.send(with(OTHER_SECRET, json(http.to("/v1/holds/of-till"), "PUT", locks))).is(200);

        http.send(with(SECRET, http.to("/v1/holds/of-till").DELETE())).is(403);

        var line = line("/v1/holds/of-till", it -> it.path("method").asString().equals("DELETE"));
        assertThat(line.path("names").toString()).isEqualTo("[\"till.a\",\"till.b\"]");
        assertThat(line.path("allowed").booleanValue()).isFalse();
    }

    @Test
    void containsRefusedCredentialsButNeverTheSecret() throws IOException {
        http.send(with("a-guessed-secret", http.to("/v1/locks/shop.guessed?reason=secret-text").DELETE())).is(401);

        var line = line("/v1/locks/shop.guessed");
        assertThat(line.path("status").intValue()).isEqualTo(401);
        assertThat(line.path("allowed").booleanValue()).isFalse();
        assertThat(line.has("caller")).isFalse();
        assertThat(Files.readString(FILE)).doesNotContain("secret", "Bearer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/topics/synod.locks/stream", "/v1/topics/synod.locks/%73tream"})
    void tellsOfAStreamWhenItBegins(String path) throws Exception {
        var request = with(SECRET, http.to(path).GET()).build();
        try (var stream = http.client().send(request, BodyHandlers.ofInputStream()).body()) {
            assertThat(line(path).path("operation").asString()).isEqualTo("topics:read");
            assertThat(stream).isNotNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/%761/locks/shop.d/holds/h", "/v%31/locks/shop.e/holds/h"})
    void anotherSpellingOfThePathHidesNothing(String path) {
        http.send(with(SECRET, json(http.to(path), "PUT", "{\"ttl\":\"1m\"}"))).is(200);

        assertThat(line(path).path("operation").asString()).isEqualTo("locks:acquire");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/./v1/locks/shop.a", "/v1;a/locks/shop.a", "/v1/../locks/shop.a"})
    void aPathThatIsNotNormalizedIsRefusedAndLogged(String path) {
        http.send(with(SECRET, http.to(path).GET())).is(400);

        assertThat(line(path).path("allowed").booleanValue()).isFalse();
    }

    @Test
    void namesNoCallerIfNobodyWasAuthenticated() {
        http.send(http.to("/v1/%0a-odd").GET()).is(400);

        assertThat(line("/v1/%0a-odd").has("caller")).isFalse();
    }

    @Test
    void aRequestThatIsRefusedBeforeAuthenticationWasNotAllowed() {
        http.send(with(SECRET, http.to("/v1/locks/shop.a;b").GET())).is(400);

        assertThat(line("/v1/locks/shop.a;b").path("allowed").booleanValue()).isFalse();
    }

    @Test
    void anInvalidRequestOfACallerWithTheRightWasAllowed() {
        http.send(with(SECRET, json(http.to("/v1/locks/shop.c/holds/h"), "PUT", "{\"tll\":\"1m\"}"))).is(400);

        var line = line("/v1/locks/shop.c/holds/h");
        assertThat(line.path("caller").asString()).isEqualTo("shop");
        assertThat(line.path("allowed").booleanValue()).isTrue();
    }

    @Test
    void namesTheCallerOfARequestThatReachedNoEndpoint() {
        http.send(with(SECRET, http.to("/v1/nothing-here").GET())).is(404);

        assertThat(line("/v1/nothing-here").path("caller").asString()).isEqualTo("shop");
    }

    /** In Kubernetes, Spring Boot by default believes this header from every pod. */
    @Test
    void aCallerCannotChooseItsAddress() {
        http.send(with(SECRET, http.to("/v1/locks/shop.far").header("X-Forwarded-For", "203.0.113.7").GET()));

        assertThat(line("/v1/locks/shop.far").path("from").asString()).isIn("127.0.0.1", "0:0:0:0:0:0:0:1");
    }

    @Test
    void aRequestWhoseAuthenticationFailsIsNoSuccess() {
        http.send(with("a.strange.jwt", http.to("/v1/locks/shop.failed").GET())).is(500);

        var line = line("/v1/locks/shop.failed");
        assertThat(line.path("status").intValue()).isEqualTo(500);
        assertThat(line.path("allowed").booleanValue()).isFalse();
    }

    @Test
    void cutsTheMethod() {
        http.send(http.to("/v1/locks/shop.method").method("M".repeat(3_000), BodyPublishers.noBody()));

        assertThat(line("/v1/locks/shop.method").path("method").asString()).hasSize(20);
    }

    private static JsonNode line(String path) {
        return line(path, _ -> true);
    }

    private static JsonNode line(String path, Predicate<JsonNode> wanted) {
        Await.until("a line for " + path, () -> find(path, wanted).isPresent());
        return find(path, wanted).orElseThrow();
    }

    private static Optional<JsonNode> find(String path, Predicate<JsonNode> wanted) {
        if (!Files.exists(FILE)) {
            return Optional.empty();
        }
        try {
            return Files.readAllLines(FILE).stream()
                    .map(JsonMapper.shared()::readTree)
                    .filter(line -> line.path("path").asString().equals(path))
                    .filter(wanted)
                    .findFirst();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package dev.synod.spring.internal.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.StringJoiner;
import java.util.UUID;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The shop in this JVM, with a database of its own, and a client with cookies as a browser has them. */
final class RunningShop implements AutoCloseable {

    static final String DASHBOARD = "/synoddashboard";
    static final String EXPOSED = "management.endpoints.web.exposure.include=*";
    static final String UNRESTRICTED = "management.endpoint.synoddashboard.access=unrestricted";

    private static final String ALICE =
            "Basic " + Base64.getEncoder().encodeToString("alice:secret".getBytes(StandardCharsets.UTF_8));

    private final ConfigurableApplicationContext context;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager()).build();
    private final String actuator;

    /** @param actuator the path of Actuator that the settings result in */
    RunningShop(SpringApplicationBuilder shop, Path files, String actuator, String... settings) {
        context = shop.sources(Shop.class)
                .properties(
                        "spring.application.name=shop",
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "spring.security.user.name=alice",
                        "spring.security.user.password=secret",
                        "spring.security.user.roles=OPS",
                        "shop.begins=true",
                        "shop.files=" + files)
                .properties(settings)
                .run();
        this.actuator = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.management.port") + actuator;
    }

    static SpringApplicationBuilder on(WebApplicationType type) {
        return new SpringApplicationBuilder().web(type);
    }

    int serverPort() {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    /** Without a login. */
    HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create(actuator + path));
    }

    HttpRequest.Builder asAlice(String path) {
        return to(path).header("Authorization", ALICE);
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    HttpResponse<String> get(String path) {
        return send(asAlice(path));
    }

    JsonNode json(String path) {
        var answer = get(path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(answer.body());
    }

    /** A request with a login and its CSRF token. */
    HttpRequest.Builder change(String method, String path, String body) {
        var csrf = json(DASHBOARD + "/caller").path("csrf");
        var query = new StringJoiner("&", path.contains("?") ? "&" : "?", "").setEmptyValue("");
        csrf.path("query").forEachEntry((name, value) -> query.add(name + "=" + value.asString()));
        var request = asAlice(path + query).method(method, BodyPublishers.ofString(body));
        csrf.path("headers").forEachEntry((name, value) -> request.header(name, value.asString()));
        return request.header("Content-Type", "application/json");
    }

    /** A change as the page sends it. */
    HttpResponse<String> operate(String method, String path, String body) {
        return send(change(method, DASHBOARD + path, body).header("X-Requested-With", "test"));
    }

    @Override
    public void close() {
        context.close();
    }
}

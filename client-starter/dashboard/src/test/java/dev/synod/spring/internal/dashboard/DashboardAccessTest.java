package dev.synod.spring.internal.dashboard;

import static dev.synod.spring.internal.dashboard.RunningShop.DASHBOARD;
import static dev.synod.spring.internal.dashboard.RunningShop.EXPOSED;
import static dev.synod.spring.internal.dashboard.RunningShop.UNRESTRICTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.security.web.csrf.CsrfTokenRequestHandler;
import org.springframework.security.web.csrf.XorCsrfTokenRequestAttributeHandler;

/** Does the dashboard show and change only what the application allows? */
class DashboardAccessTest {

    private static final String PAUSE = "/v1/jobs/settlement/pause";
    private static final String REASON = "{\"reason\":\"the bank is down\"}";
    private static final String ORDERS = DASHBOARD + "/v1/topics/orders/events";

    @TempDir
    Path files;

    private RunningShop start(WebApplicationType type, String... settings) {
        return new RunningShop(RunningShop.on(type), files, "/actuator", settings);
    }

    private static boolean isPaused(RunningShop shop) {
        Await.until("the job", () -> shop.get(DASHBOARD + "/v1/jobs/settlement").statusCode() == 200);
        return !shop.json(DASHBOARD + "/v1/jobs/settlement").path("paused").isNull();
    }

    @Test
    void itIsNotExposedByDefault() {
        try (var shop = start(WebApplicationType.SERVLET, UNRESTRICTED)) {
            assertThat(List.of("", "/", "/caller", "/v1/jobs", "/dashboard/app.js"))
                    .allSatisfy(path -> assertThat(shop.get(DASHBOARD + path).statusCode()).isEqualTo(404));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "management.endpoint.synoddashboard.enabled=true",
        UNRESTRICTED + " management.endpoints.access.max-permitted=read-only"
    })
    void withoutItsOwnSettingItOnlyShowsAndHidesTheDataOfEvents(String settings) {
        var noCsrf = RunningShop.on(WebApplicationType.SERVLET).sources(WithoutCsrf.class);
        try (var shop = new RunningShop(noCsrf, files, "/actuator", (EXPOSED + " " + settings).split(" ", -1))) {
            var refused = shop.operate("PUT", PAUSE, REASON);

            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.body()).contains(UNRESTRICTED);
            assertThat(isPaused(shop)).isFalse();

            var letters = DASHBOARD + "/v1/topics/payments.dead/dead-letters";
            Await.until("a dead letter", () -> shop.get(letters).body().contains("the bank does not answer"));
            var id = shop.json(ORDERS).at("/events/0/id").asString();
            assertThat(List.of(ORDERS, letters, DASHBOARD + "/v1/events/" + id))
                    .allSatisfy(path -> assertThat(shop.get(path).body()).contains("******").doesNotContain(Shop.CARD));
            assertThat(shop.get(ORDERS + "?format=cloudevents").statusCode()).isEqualTo(400);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void aChangeNeedsALoginATokenAndAHeaderAndNamesItsUser(WebApplicationType type) {
        var values = "management.endpoint.synoddashboard.show-values=when-authorized";
        try (var shop = start(type, EXPOSED, UNRESTRICTED, values, "management.endpoint.synoddashboard.roles=OPS")) {
            assertThat(List.of("/", "/caller", "/v1/jobs"))
                    .allSatisfy(path -> assertThat(shop.send(shop.to(DASHBOARD + path)).statusCode()).isIn(302, 401));
            var withoutToken = shop.asAlice(DASHBOARD + PAUSE)
                    .header("X-Requested-With", "test")
                    .PUT(BodyPublishers.ofString(REASON));
            assertThat(shop.send(withoutToken).statusCode()).isIn(401, 403);
            assertThat(shop.send(shop.change("PUT", DASHBOARD + PAUSE, REASON)).body()).contains("X-Requested-With");
            var fromElsewhere = shop.send(shop.asAlice(ORDERS).header("Origin", "https://elsewhere.example"));
            assertThat(fromElsewhere.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
            assertThat(isPaused(shop)).isFalse();

            assertThat(shop.operate("PUT", PAUSE, REASON).statusCode()).isEqualTo(200);

            assertThat(shop.json(DASHBOARD + "/v1/jobs/settlement").at("/paused/by").asString()).isEqualTo("alice");
            assertThat(shop.get(ORDERS).body()).contains(Shop.CARD);
            assertThat(shop.operate("POST", "/v1/sessions", "{\"process\":\"x\"}").statusCode()).isEqualTo(404);
            assertThat(shop.operate("PUT", "/v1/locks/a/holds/b", "{\"ttl\":\"9s\"}").statusCode()).isEqualTo(404);
            var mistyped = shop.operate("POST", "/v1/topics/payments.dead/dead-letters/deliveries", "{\"sequenc\":1}");
            assertThat(mistyped.statusCode()).isEqualTo(400);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void itIsOnTheManagementPortAndBelowItsPath(WebApplicationType type) {
        String[] settings = {
            EXPOSED,
            UNRESTRICTED,
            "management.server.port=0",
            "management.server.address=127.0.0.1",
            "management.server.base-path=/inside",
            "management.endpoints.web.base-path=/manage"
        };
        try (var shop = new RunningShop(RunningShop.on(type), files, "/inside/manage", settings)) {
            assertThat(shop.get(DASHBOARD).headers().firstValue("Location")).contains("synoddashboard/");
            assertThat(shop.get(DASHBOARD + "/").body()).contains("data-host=\"application\"");
            assertThat(shop.get(DASHBOARD + "/dashboard/lib/d3.js").statusCode()).isEqualTo(200);
            assertThat(shop.send(shop.to(DASHBOARD + "/v1/jobs")).statusCode()).isIn(302, 401);
            assertThat(shop.operate("PUT", PAUSE, REASON).statusCode()).isEqualTo(200);

            var atServer = URI.create("http://127.0.0.1:" + shop.serverPort() + "/manage" + DASHBOARD + "/");
            assertThat(shop.send(shop.asAlice("").uri(atServer)).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void itTakesTheTokenOfASinglePageApplication() {
        var spa = RunningShop.on(WebApplicationType.SERVLET).sources(WithCookie.class);
        try (var shop = new RunningShop(spa, files, "/actuator", EXPOSED, UNRESTRICTED)) {
            assertThat(shop.operate("PUT", PAUSE, REASON).statusCode()).isEqualTo(200);
        }
    }

    static class WithoutCsrf {

        @Bean
        SecurityFilterChain security(HttpSecurity http) throws Exception {
            return http.csrf(CsrfConfigurer::disable)
                    .authorizeHttpRequests(all -> all.anyRequest().authenticated())
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }
    }

    /** What {@code csrf.spa()} does from Spring Security 7 on. */
    static class WithCookie {

        @Bean
        SecurityFilterChain security(HttpSecurity http) throws Exception {
            var masking = new XorCsrfTokenRequestAttributeHandler();
            var handler = new CsrfTokenRequestHandler() {
                @Override
                public void handle(HttpServletRequest request, HttpServletResponse answer, Supplier<CsrfToken> token) {
                    masking.handle(request, answer, token);
                }

                @Override
                public @Nullable String resolveCsrfTokenValue(HttpServletRequest request, CsrfToken token) {
                    var raw = request.getHeader(token.getHeaderName());
                    return raw != null ? raw : masking.resolveCsrfTokenValue(request, token);
                }
            };
            return http.csrf(csrf -> csrf.csrfTokenRepository(CookieCsrfTokenRepository.withHttpOnlyFalse())
                            .csrfTokenRequestHandler(handler))
                    .authorizeHttpRequests(all -> all.anyRequest().authenticated())
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }
    }
}

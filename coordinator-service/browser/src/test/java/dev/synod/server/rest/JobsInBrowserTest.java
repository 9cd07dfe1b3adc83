package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.button;
import static dev.synod.server.rest.Browser.confirm;
import static dev.synod.server.rest.Browser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.synod.server.rest.Browser.Look;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Somebody on call sees what a job did and did not do, and repairs it. */
@RestDoorTest
class JobsInBrowserTest {

    private static final Instant NIGHT = Instant.parse("2026-01-01T02:00:00Z");

    private final String job = Http.unique("report");

    @Autowired
    private Http http;

    private Browser browser;

    @BeforeEach
    void start() {
        browser = Browser.start(http.port());
    }

    @AfterEach
    void close() {
        browser.close();
    }

    /** Its first firing fails until the bank is back. */
    static class Settlement {

        private final List<Instant> calls = new CopyOnWriteArrayList<>();
        private final AtomicBoolean isBankBack = new AtomicBoolean();

        @Scheduled(cron = "*/10 * * * * *", zone = "UTC")
        @OncePerCluster(value = "settlement", retries = 1, retryPause = "1s")
        public void settle() {
            var firing = CurrentLease.run().firing();
            calls.add(firing);
            if (firing.equals(calls.getFirst()) && !isBankBack.get()) {
                throw new IllegalStateException("not settled", new IOException("the bank does not answer"));
            }
        }

        public List<Instant> calls() {
            return calls;
        }

        public void bankIsBack() {
            isBankBack.set(true);
        }
    }

    @EnableScheduling
    @ImportAutoConfiguration({AopAutoConfiguration.class, SynodAutoConfiguration.class})
    static class Billing {

        @Bean
        Settlement settlement() {
            return new Settlement();
        }
    }

    private ConfigurableApplicationContext startBilling() {
        return new SpringApplicationBuilder(Billing.class)
                .web(WebApplicationType.NONE)
                .run("--spring.config.name=billing", "--spring.application.name=billing",
                        "--synod.client.endpoints=http://localhost:" + http.port());
    }

    private Page operate(String name) {
        var page = browser.open("#/jobs/" + name, Look.LIGHT);
        assertThat(page.locator("#connection")).hasText("Live");
        press(page, "Operate");
        assertThat(page.locator("main")).isFocused();
        return page;
    }

    /** The rows of a firing's attempts, the newest first. */
    private static Locator rows(Page page, Instant firing) {
        return page.locator("tr[data-key^='" + firing + " ']");
    }

    private static void assertOutcomes(Locator rows, String... outcomes) {
        assertThat(rows.locator("[data-title=Outcome] > span")).hasText(outcomes);
    }

    @Test
    void aJobFailsIsRetriedFailsForGoodAndIsRepeatedWithItsFiringTime() {
        try (var billing = startBilling()) {
            var settlement = billing.getBean(Settlement.class);
            var page = operate("settlement");
            page.waitForCondition(() -> !settlement.calls().isEmpty());
            var firing = settlement.calls().getFirst();
            var rows = rows(page, firing);
            assertOutcomes(rows, "failed", "failed");
            assertThat(rows.first()).containsText("the bank does not answer");
            assertThat(rows.first()).containsText("retry 1");
            assertThat(rows.first()).not().containsText("is due");

            settlement.bankIsBack();
            rows.getByText("Run again").press("Enter");
            confirm(page, "the bank is back");

            assertOutcomes(rows, "succeeded", "failed", "failed");
            assertThat(rows.locator("[data-title=Attempt]")).hasText(new String[] {"3", "2", "1"});
            assertThat(rows.locator("[data-title=Firing]").first())
                    .containsText(firing.toString().substring(11, 19) + " UTC");
            assertThat(rows.first()).containsText("requested by anonymous: the bank is back");
            assertThat(page.locator(".events")).containsText("was requested by anonymous: the bank is back");
            assertThat(page.locator(".bars rect.failed")).hasCount(2);
            assertThat(settlement.calls()).filteredOn(firing::equals).hasSize(3);
            Browser.picture(page, "job");

            press(page, "Run now");
            confirm(page, "once more");
            var asked = page.locator("tr").filter(new Locator.FilterOptions().setHasText("once more"));
            assertOutcomes(asked, "succeeded");
            var itsFiring = Instant.parse(asked.getAttribute("data-key").strip());
            assertThat(settlement.calls()).containsOnlyOnce(itsFiring);
        }
    }

    private long claim(Instant firing, String session) {
        var body = "{\"session\":\"" + session + "\"}";
        return http.put("/v1/jobs/" + job + "/runs/" + firing, body).is(200).number("fencingToken");
    }

    private Http.Answered succeed(Instant firing, long token) {
        var body = "{\"fencingToken\":" + token + ",\"outcome\":\"succeeded\"}";
        return http.post("/v1/jobs/" + job + "/runs/" + firing + "/outcome", body).is(200);
    }

    private long waiting() {
        return http.get("/v1/jobs/" + job).is(200).number("waiting");
    }

    @Test
    void aRunShowsWhenItBeganAndHowLongItTookInUtc() {
        var session = http.session();
        succeed(NIGHT, claim(NIGHT, session));
        var next = NIGHT.plus(1, ChronoUnit.DAYS);
        long token = claim(next, session);
        var page = browser.open("#/jobs/" + job, Look.LIGHT);
        var list = browser.open("#/jobs?search=" + job, Look.PHONE);
        assertThat(list.locator("[data-title=Took]")).hasText(Pattern.compile("[1-9]\\d* s so far"));

        var run = succeed(next, token);

        var took = Duration.between(Instant.parse(run.text("claimedAt")), Instant.parse(run.text("finishedAt")));
        for (var row : List.of(rows(page, next), list.locator("tbody tr"))) {
            assertThat(row.locator("[data-title=Began]")).containsText(run.text("claimedAt").substring(11, 19));
            assertThat(row.locator("[data-title=Took]"))
                    .hasText(Pattern.compile("^" + took.toSeconds() + "(.\\d)? s$"));
        }
        assertThat(rows(page, next).locator("[data-title=Firing]")).hasText("2026-01-02 02:00:00 UTC");
        var bars = page.locator(".bars rect.succeeded");
        assertThat(bars.first().boundingBox().x).isLessThan(bars.last().boundingBox().x);
        assertThat(bars.first().boundingBox().height).isLessThan(bars.last().boundingBox().height);
        assertThat(button(page, "Run now").or(button(page, "Run again"))).hasCount(0);
        assertThat(Browser.seriousFaults(page)).isEmpty();
    }

    @Test
    void aFiringThatSucceededIsRepeatedOnlyAfterAConfirmation() {
        succeed(NIGHT, claim(NIGHT, http.session()));
        var page = operate(job);

        press(page, "Run again");
        page.keyboard().type("the rates were wrong");
        page.keyboard().press("Enter");
        assertThat(page.getByLabel("This firing has succeeded")).isFocused();
        assertThat(waiting()).isZero();
        page.keyboard().press("Space");
        page.keyboard().press("Enter");

        assertThat(rows(page, NIGHT)).containsText("requested by anonymous: the rates were wrong (not begun yet)");
        assertThat(waiting()).isOne();
    }

    @Test
    void aMissedFiringHasItsCauseAndCanBeMadeUp() {
        var session = http.session();
        // The first firing is seconds away, so the session has ended by then.
        var cron = "cron " + (Instant.now().getEpochSecond() + 4) % 5 + "/5 * * * * * in UTC";
        var use = "{\"kind\":\"schedule\",\"name\":\"" + job + "\",\"value\":\"" + cron + "\"}";
        http.post("/v1/sessions/" + session + "/names", "{\"uses\":[" + use + "]}").is(204);
        http.delete("/v1/sessions/" + session).is(204);
        var page = operate(job);
        var oldest = page.getByLabel("Runs").locator("tbody tr").last();

        assertThat(oldest).containsText("missed: no instance was running");
        assertThat(page.locator(".bars rect.missed").first()).isVisible();
        assertThat(page.getByLabel("Now").getByRole(AriaRole.HEADING)).hasText("Overdue");
        assertThat(browser.open("#/jobs?search=" + job, Look.LIGHT).locator("tbody")).containsText("overdue");

        oldest.getByText("Make it up").press("Enter");
        assertThat(page.locator("dialog")).containsText("No instance has this job now");
        confirm(page, "it is needed");
        assertThat(oldest).containsText("not begun yet");
        oldest.getByText("Drop the request").press("Enter");
        page.keyboard().press("Enter");
        assertThat(oldest).not().containsText("not begun yet");
        http.delete("/v1/jobs/" + job).is(204);
    }

    @Test
    void olderRunsAreOnTheNextPageAndAPausedJobOffersNone() {
        var session = http.session();
        IntStream.range(0, 21).mapToObj(NIGHT::plusSeconds).forEach(firing -> succeed(firing, claim(firing, session)));
        var page = operate(job);
        assertThat(button(page, "Run again")).hasCount(20);

        press(page, "Older");
        assertThat(page.locator("[data-title=Firing]")).hasText(new String[] {"2026-01-01 02:00:00 UTC"});

        press(page, "Pause the job");
        confirm(page, "the bank is away");
        assertThat(button(page, "Resume the job")).isVisible();
        assertThat(button(page, "Run now").or(button(page, "Run again"))).hasCount(0);
    }

    @Test
    void aRunInProgressIsAbortedByForce() {
        claim(NIGHT, http.session());
        var page = operate(job);

        press(page, "Abort by force");
        page.getByRole(AriaRole.CHECKBOX).press("Space");
        page.keyboard().press("Enter");

        assertOutcomes(rows(page, NIGHT), "failed");
        assertThat(rows(page, NIGHT)).containsText("aborted with force by anonymous");
        assertThat(button(page, "Abort by force")).hasCount(0);
    }
}

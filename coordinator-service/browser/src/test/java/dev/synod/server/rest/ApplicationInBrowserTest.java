package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.confirm;
import static dev.synod.server.rest.Browser.press;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.synod.server.SynodServer;
import dev.synod.server.rest.Browser.Look;
import dev.synod.testreport.Await;
import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Ports;
import dev.synod.testreport.PostgresServer;
import dev.synod.testreport.PostgresServer.Durability;
import dev.synod.testreport.Repository;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Two instances of an application with Actuator, Spring Security and PostgreSQL, and nothing else. */
@ResourceLock("the scripted coordinator") // as the other tests, with which it shares the browser
class ApplicationInBrowserTest {

    private static final String DASHBOARD = "shop/actuator/synoddashboard";
    private static final Path MODULE = Repository.here().root().resolve("client-starter/dashboard/target");
    private static final Duration START = Duration.ofMinutes(3);

    private final int databasePort = Ports.free();
    private final int port = Ports.free();
    private final Browser browser = Browser.start(port);
    private final List<ChildProcess> processes = new ArrayList<>();

    @TempDir
    private Path files;

    private PostgresServer database;

    @BeforeEach
    void startDatabase() {
        database = PostgresServer.startIn(files.resolve("postgres"), databasePort, Durability.FULL);
    }

    @AfterEach
    void end() {
        try {
            browser.close();
        } finally {
            processes.forEach(ChildProcess::kill);
            database.close();
        }
    }

    private static List<String> java(String classes, String main, List<String> arguments) {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var options = List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx384m", "-cp", classes, main);
        return Stream.concat(options.stream(), arguments.stream()).toList();
    }

    private static List<String> synod(List<String> arguments) {
        var classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(test-classes|-tests.jar|/starter/target/.*)"))
                .collect(Collectors.joining(File.pathSeparator));
        return java(classes, SynodServer.class.getName(), arguments);
    }

    private ChildProcess start(int at, String health, List<String> command) {
        var log = Path.of("target", "process-" + at + ".log");
        var process = new ChildProcess(log, URI.create("http://localhost:" + at));
        processes.add(process);
        process.start(command);
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + at + health));
        Await.until("its start, see target", START, () -> !process.isAlive() || ChildProcess.status(request) == 200);
        Assertions.assertThat(process.isAlive()).as(process::output).isTrue();
        return process;
    }

    private ChildProcess shop(int at, String... more) throws IOException {
        var classes = String.join(
                File.pathSeparator,
                MODULE.resolve("test-classes").toString(),
                MODULE.resolve("classes").toString(),
                Files.readString(MODULE.resolve("test.classpath")));
        var settings = Stream.of(
                "spring.application.name=shop",
                "spring.datasource.url=" + database.url(),
                "spring.datasource.username=postgres",
                "spring.datasource.password=postgres",
                "synod.client.database.initialize=always",
                "server.port=" + at,
                "server.address=127.0.0.1",
                "server.servlet.context-path=/shop",
                "spring.security.user.name=alice",
                "spring.security.user.password=secret",
                "management.endpoints.web.exposure.include=health,synoddashboard",
                "management.endpoint.health.probes.enabled=true",
                "management.endpoint.synoddashboard.access=unrestricted",
                "shop.files=" + files);
        var arguments = Stream.concat(settings, Stream.of(more)).map(setting -> "--" + setting).toList();
        return start(
                at,
                "/shop/actuator/health/readiness",
                java(classes, "dev.synod.spring.internal.dashboard.Shop", arguments));
    }

    private Page logIn(Look look) {
        var page = browser.open(DASHBOARD, look);
        page.getByLabel("Username").fill("alice");
        page.getByLabel("Password").fill("secret");
        press(page, "Sign in");
        assertThat(page.locator("#connection")).hasText("Live");
        return page;
    }

    private static void follow(Page page, String link) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link).setExact(true)).first().press("Enter");
    }

    /** Runs the command line at the application, and returns what it prints. */
    private String type(String password, int exitCode, String... words) throws IOException {
        var arguments = Stream.concat(
                Stream.of(words), Stream.of("--url", "http://localhost:" + port + "/" + DASHBOARD, "--user", "alice"));
        var command = new ProcessBuilder(synod(arguments.toList())).redirectErrorStream(true);
        command.environment().put("SYNOD_PASSWORD", password);
        var process = command.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Assertions.assertThat(process.onExit().join().exitValue()).as(output).isEqualTo(exitCode);
        return output;
    }

    private void look(Page page, String name) {
        for (var width : List.of(390, 1280)) {
            page.setViewportSize(width, 800);
            Browser.picture(page, "application-" + name + "-" + width);
            Browser.assertFits(page);
        }
        Assertions.assertThat(Browser.seriousFaults(page)).isEmpty();
    }

    @Test
    void somebodyOnCallRepairsAJobAListenerAndItsDeadLetters() throws IOException {
        var other = shop(Ports.free(), "shop.begins=true");
        shop(port);
        var page = logIn(Look.LIGHT);
        assertThat(page.locator(".problems li")).hasCount(3);
        look(page, "overview");
        Await.eventually("the log", () -> other.output().contains("problem job-failed begins"));
        Assertions.assertThat(type("secret", 1, "doctor")).contains("settlement", "invoices", "2 dead letters");
        Assertions.assertThat(type("secret", 0, "why", "job", "settlement")).contains("the bank does not answer");
        Assertions.assertThat(type("secret", 0, "listeners")).contains("failing");
        Assertions.assertThat(type("secret", 0, "dead-letters")).contains("order-1", "order-2", "does not answer");
        Assertions.assertThat(type("wrong", 77, "jobs")).contains("has not accepted the login");
        var bank = Files.createFile(files.resolve("bank"));
        press(page, "Operate as alice");

        follow(page, "settlement");
        assertThat(page.locator(".runs")).containsText("the bank does not answer");
        press(page, "Run again");
        confirm(page, "the bank is back");
        assertThat(page.locator(".runs")).containsText("succeeded");
        assertThat(page.locator(".runs")).containsText("requested by alice: the bank is back");
        look(page, "job");

        follow(page, "Listeners");
        assertThat(page.locator("tbody")).containsText("no address");
        press(page, "Skip the event");
        page.locator("dialog .primary").press("Enter");
        assertThat(page.locator("tr[data-key='orders/invoices']")).containsText("has read all");

        follow(page, "Dead letters");
        follow(page, "payments.dead");
        assertThat(page.locator("tbody tr")).hasCount(2);
        assertThat(page.locator("tbody")).not().containsText("4111");
        look(page, "dead-letters");
        page.locator("tbody tr").last().getByText("Deliver again").press("Enter");
        confirm(page, "the bank is back");
        assertThat(page.locator("tbody tr")).hasCount(1);
        Await.until("the payment", () -> Files.readAllLines(bank).size() == 2);
        Assertions.assertThat(type("secret", 0, "dead-letters", "drop", "payments.dead", "1")).contains("Dropped 1");
        assertThat(page.locator("main")).containsText("No dead letter waits.");

        follow(page, "Partitions");
        follow(page, "tenants");
        assertThat(page.locator("main")).containsText("Müller & Söhne");
        follow(page, "Overview");
        assertThat(page.locator("#problems")).hasText("No problems");
        Assertions.assertThat(bank).hasContent("settled\npaid order-2\n");

        page.context().clearCookies();
        assertThat(page.locator("#notice")).containsText("Your login has ended");
    }

    @Test
    void withAClusterItShowsWhatItsTokenMaySee() throws IOException {
        var token = "the-token-of-the-shop";
        var callers = CallersUnderTest.file(CallersUnderTest.bearer(
                "shop", token, "sessions:*:shop*,jobs:*:*,elections:*:*,topics:*:*,cluster:read:*"));
        int serverPort = Ports.free();
        var server = start(serverPort, "/actuator/health/readiness", synod(List.of(
                "server",
                "--server.port=" + serverPort,
                "--synod.node.data-dir=" + files.resolve("node"),
                "--synod.security.callers=" + callers)));
        var shop = shop(
                port,
                "shop.begins=true",
                "synod.client.mode=sidecar",
                "synod.client.endpoints=http://localhost:" + serverPort,
                "synod.client.token=" + token);
        var page = logIn(Look.LIGHT);
        assertThat(page.locator(".problems li")).hasCount(3);
        Await.eventually("the log", () -> shop.output().contains("problem dead-letters begins"));
        var bank = Files.createFile(files.resolve("bank"));
        press(page, "Operate as alice");

        follow(page, "payments.dead");
        assertThat(page.locator("tbody")).containsText("******");
        press(page, "Deliver all again");
        confirm(page, "the bank is back");
        Await.until("the payments", () -> Files.readAllLines(bank).equals(List.of("paid order-1", "paid order-2")));
        follow(page, "Who has delivered or dropped what");
        assertThat(page.locator("main")).containsText("alice via shop");
        follow(page, "Locks");
        assertThat(page.locator("main")).containsText("locks:read");

        server.kill();

        assertThat(page.locator("#connection")).hasText("No cluster");
    }

    @Test
    void aStoppedDatabaseIsNamedByThePagesAndByTheMissedFirings() throws IOException {
        var exporting = Files.createFile(files.resolve("exporting"));
        var shop = shop(port, "shop.begins=true", "shop.tick=* * * * * *");
        int serverPort = Ports.free();
        start(serverPort, "/v1/locks", synod(List.of(
                "server", "--server.port=" + serverPort, "--database", database.url() + "?user=postgres")));
        var ofApplication = logIn(Look.LIGHT);
        var ofServer = ofApplication.context().newPage();
        ofServer.navigate("http://localhost:" + serverPort);
        assertThat(ofServer.locator("h1")).hasText("The database keeps the log");
        ofApplication.evaluate("location.hash = '#/jobs/export'");
        assertThat(ofApplication.locator(".runs")).containsText("runs now");
        follow(ofApplication, "Overview");

        database.close();
        var stoppedAt = Instant.now();
        Files.delete(exporting);

        for (var page : List.of(ofApplication, ofServer)) {
            assertThat(page.locator("#connection")).hasText("No database");
            assertThat(page.locator("h1 .dot")).hasClass("dot bad");
            assertThat(page.locator(".problems")).containsText("database");
        }
        look(ofApplication, "no-database");
        Await.eventually("the log", () -> shop.output().contains("problem not-checked begins"));
        Await.until("the session's end", () -> Instant.now().isAfter(stoppedAt.plusSeconds(12)));
        startDatabase();

        assertThat(ofApplication.locator("#connection")).hasText("Live");
        for (var page : List.of(ofApplication, ofServer)) {
            page.evaluate("location.hash = '#/jobs/tick?before=" + Instant.now().minusSeconds(3) + "'");
            assertThat(page.locator(".runs")).containsText("missed: the database did not answer");
        }
        ofApplication.evaluate("location.hash = '#/jobs/export'");
        assertThat(ofApplication.locator(".runs")).containsText("at most");
    }
}

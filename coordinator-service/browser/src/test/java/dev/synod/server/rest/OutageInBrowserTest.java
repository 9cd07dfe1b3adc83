package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.button;
import static dev.synod.server.rest.Browser.press;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import dev.synod.server.SynodServer;
import dev.synod.server.rest.Browser.Look;
import dev.synod.testreport.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The server is a process of its own, which is killed and started again while its pages are open. */
@ResourceLock("the scripted coordinator") // as the other tests, with which it shares the browser
class OutageInBrowserTest {

    private static final Duration START = Duration.ofMinutes(2);

    private final int port = Ports.free();
    private final Http http = new Http(port);
    private final List<Process> started = new ArrayList<>();
    private final Browser browser = Browser.start(port);

    @TempDir
    private Path directory;

    @AfterEach
    void end() throws InterruptedException {
        killServer();
        browser.close();
    }

    private void killServer() throws InterruptedException {
        for (var server : started) {
            server.destroyForcibly().waitFor();
        }
    }

    private void startServer() throws IOException {
        var classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(test-classes|-tests.jar|/starter/target/.*)"))
                .collect(Collectors.joining(File.pathSeparator));
        var server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-cp", classes,
                        SynodServer.class.getName(), "server",
                        "--server.port=" + port, "--synod.node.data-dir=" + directory.resolve("data"))
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "outage.log").toFile())
                .start();
        started.add(server);
        await("the server, see target/outage.log").atMost(START).ignoreExceptions().failFast(() -> !server.isAlive())
                .untilAsserted(() -> http.get("/v1/locks").is(200));
    }

    private Page open(String address) {
        var page = browser.open(address, Look.LIGHT);
        assertThat(page.locator("#connection")).hasText("Live");
        return page;
    }

    private static void go(Page page, String to) {
        page.locator("#pages").getByText(to).press("Enter");
        assertThat(page).hasTitle(to + " · Synod");
    }

    @Test
    void whatWasOpenedDuringAnOutageLoadsAfterIt() throws IOException, InterruptedException {
        startServer();
        var session = http.session();
        http.hold("ledger", "a", session).is(200);
        var newPage = open("#/locks");
        var newDiagram = open("#/locks");
        var knownDiagram = open("#/diagram");
        assertThat(knownDiagram.getByLabel("Details")).containsText("2 events");
        go(knownDiagram, "Locks");
        var lock = open("#/locks");
        assertThat(lock.locator("tbody")).containsText("ledger");
        var overview = open("");

        killServer();
        go(newPage, "Sessions");
        go(newDiagram, "Diagram");
        go(knownDiagram, "Diagram");
        knownDiagram.getByLabel("Find events").pressSequentially("ledger");
        lock.evaluate("location.hash = '#/locks/ledger'");
        press(lock, "Operate");
        assertThat(newPage.locator("main")).containsText("could not be loaded");
        assertThat(newDiagram.locator("main")).containsText("could not be loaded");
        assertThat(knownDiagram.locator("main")).containsText("This instance does not answer.");
        assertThat(lock.locator("#caller")).hasText("Only read");
        assertThat(overview.locator("#connection")).hasText("This instance does not answer");

        startServer();
        assertThat(newPage.locator("tbody")).containsText(session);
        assertThat(newDiagram.getByLabel("Details")).containsText("2 events");
        assertThat(knownDiagram.getByText("1 found")).isVisible();
        assertThat(button(lock, "Break the lock")).isVisible();
        assertThat(lock.locator(".events")).containsText("got the lock");
        assertThat(overview.locator("#connection")).hasText("Live");
        assertThat(overview.locator(".events").getByText("got the lock")).hasCount(1);
    }
}

package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.deque.html.axecore.results.CheckedNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Browser.StartTracingOptions;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The pages that a test has opened at one server. All tests share one chromium, so they run one after the other.
 * {@code -Dsynod.chromium=FILE} names another one than Debian's.
 */
final class Browser implements AutoCloseable {

    private static final Path CHROMIUM = Path.of(System.getProperty("synod.chromium", "/usr/bin/chromium"));
    private static final Path PICTURES = Path.of("target", "pictures");
    private static final int PATIENCE_MILLIS = 20_000;

    /** The category of trace events that tells of each task of each thread. */
    private static final String TASKS = "disabled-by-default-devtools.timeline";

    private static final Supplier<com.microsoft.playwright.Browser> SHARED = SingletonSupplier.of(Browser::launch);

    private final com.microsoft.playwright.Browser chromium = SHARED.get();
    private final int port;
    private final List<String> errors = new CopyOnWriteArrayList<>();

    private Browser(int port) {
        this.port = port;
    }

    static Browser start(int port) {
        return new Browser(port);
    }

    /** Who has asked for these tests must learn that they did not run, so they fail without a browser. */
    private static com.microsoft.playwright.Browser launch() {
        assertThat(CHROMIUM).as("Install chromium, or name a browser with -Dsynod.chromium=FILE").isExecutable();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
        var playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        Runtime.getRuntime().addShutdownHook(new Thread(playwright::close));
        return playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(CHROMIUM)
                        .setArgs(List.of("--no-sandbox", "--disable-gpu", "--disable-background-networking")));
    }

    /** How a page is looked at. */
    enum Look {
        LIGHT(1280, 800, ColorScheme.LIGHT),
        DARK(1280, 800, ColorScheme.DARK),
        PHONE(390, 800, ColorScheme.LIGHT);

        private final int width;
        private final int height;
        private final ColorScheme colours;

        Look(int width, int height, ColorScheme colours) {
            this.width = width;
            this.height = height;
            this.colours = colours;
        }
    }

    /** Opens an address such as {@code #/locks} in a new window, with a storage of its own, and not in UTC. */
    Page open(String address, Look look) {
        var page = chromium.newContext(new NewContextOptions()
                        .setViewportSize(look.width, look.height)
                        .setTimezoneId("Asia/Kolkata")
                        .setColorScheme(look.colours))
                .newPage();
        page.setDefaultTimeout(PATIENCE_MILLIS);
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            // A refused request is no error of the page.
            if (message.type().equals("error") && !message.text().startsWith("Failed to load resource")) {
                errors.add(message.text());
            }
        });
        page.navigate("http://localhost:" + port + "/" + address);
        return page;
    }

    /**
     * Returns for how long a page was busy without a break, at most, while it was used. It counts the CPU time of the
     * page's main thread, so that other processes on this machine do not matter. Until such a task ends, the page
     * cannot draw.
     */
    Duration longestTask(Page page, Runnable use) {
        chromium.startTracing(page, new StartTracingOptions().setCategories(List.of(TASKS)));
        use.run();
        var events = JsonMapper.shared().readTree(chromium.stopTracing()).path("traceEvents");
        var pages = events.valueStream()
                .filter(event -> event.path("args").path("name").asString("").equals("CrRendererMain"))
                .map(Browser::thread)
                .collect(Collectors.toSet());
        long micros = events.valueStream()
                .filter(event -> event.path("name").asString("").equals("RunTask") && pages.contains(thread(event)))
                .mapToLong(event -> event.path("tdur").asLong(0))
                .max()
                .orElseThrow();
        return Duration.of(micros, ChronoUnit.MICROS);
    }

    private static String thread(JsonNode event) {
        return event.path("pid") + ":" + event.path("tid");
    }

    /** Writes a picture to {@code target/pictures}, for people to look at. */
    static void picture(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(PICTURES.resolve(name + ".png")));
    }

    static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** Presses a button with the keyboard. */
    static void press(Page page, String name) {
        button(page, name).first().press("Enter");
    }

    /** Types into the field that the open dialog has focused, presses Enter, and waits until the dialog is gone. */
    static void confirm(Page page, String reason) {
        PlaywrightAssertions.assertThat(page.getByLabel("Reason")).isFocused();
        page.keyboard().type(reason);
        page.keyboard().press("Enter");
        PlaywrightAssertions.assertThat(page.locator("dialog")).hasCount(0);
    }

    /** Asserts that neither the page nor a part of it scrolls sideways. */
    static void assertFits(Page page) {
        assertThat(page.evaluate("""
                        () => [...document.querySelectorAll('html, nav, dialog, aside, .table, pre')]
                          .filter((part) => part.scrollWidth > part.clientWidth)
                          .map((part) => `${part.tagName}.${part.className}: ${part.scrollWidth} px`)"""))
                .as(page.url())
                .isEqualTo(List.of());
    }

    /** What axe calls serious or critical. */
    static List<String> seriousFaults(Page page) {
        return new AxeBuilder(page).analyze().getViolations().stream()
                .filter(fault -> Set.of("serious", "critical").contains(fault.getImpact()))
                .map(fault -> fault.getId() + ": "
                        + fault.getNodes().stream().map(CheckedNode::getHtml).toList())
                .toList();
    }

    /** Closes all pages. The test fails if one has reported an error. */
    @Override
    public void close() {
        chromium.contexts().forEach(BrowserContext::close);
        var found = List.copyOf(errors);
        errors.clear();
        assertThat(found).as("errors in the browser").isEmpty();
    }
}

package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.synod.server.rest.Browser.Look;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The page that shows who owns which keys. */
@RestDoorTest
class PartitionsInBrowserTest {

    private final String group = Http.unique("tenants");

    @Autowired
    private Http http;

    @ParameterizedTest
    @EnumSource(names = {"LIGHT", "PHONE"})
    void aKeyIsSeenToMove(Look look) {
        var old = http.session();
        var fresh = http.session();
        List.of(old, fresh).forEach(session -> stand(session, ""));
        for (int key = 0; key < 40; key++) {
            stand(key < 21 ? old : fresh, ":tenant-" + key);
        }
        stand(fresh, ":tenant-0");

        try (var browser = Browser.start(http.port())) {
            var page = browser.open("", look);
            follow(page, "Partitions");
            assertThat(page.locator("tr[data-key='" + group + "'] td")).hasText(new String[] {group, "2", "40", "1"});
            follow(page, group);
            assertThat(page.locator(".answer")).hasText("2 instances own 40 keys. Nobody owns 1 other key.");
            assertThat(cell(page, old, "Owns").locator("a")).hasCount(21);
            assertThat(cell(page, fresh, "Waits for")).hasText("tenant-0");
            Browser.picture(page, "partitions-" + look.name().toLowerCase(Locale.ROOT));
            Browser.assertFits(page);
            Assertions.assertThat(Browser.seriousFaults(page)).isEmpty();

            http.delete(candidate(old, ":tenant-0")).is(204);

            assertThat(cell(page, fresh, "Owns")).containsText("tenant-0, ");
            assertThat(cell(page, old, "Owns").locator("a")).hasCount(20);
            follow(page, "tenant-0");
            assertThat(page.locator("h1")).hasText(group + ":partitions:tenant-0");
        }
    }

    private static void follow(Page page, String link) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link).setExact(true)).press("Enter");
    }

    private static Locator cell(Page page, String session, String column) {
        return page.locator("tr[data-key='" + session + "'] td[data-title='" + column + "']");
    }

    private void stand(String session, String key) {
        http.put(candidate(session, key), "{\"session\":\"" + session + "\",\"value\":\"41 keys, digest ab\"}").is(200);
    }

    private String candidate(String session, String key) {
        return "/v1/elections/" + group + ":partitions" + key + "/candidates/" + session.replace('@', '-');
    }
}

package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Anyone may ask for these files on hundreds of connections and never read. So no request gets a copy of its own. */
class SharedFilesTest {

    private final OpenApiController openApi = new OpenApiController();
    private final DashboardController dashboard = new DashboardController();

    @Test
    void requestsShareTheOpenApiDocument() throws IOException {
        assertThat(openApi.text().getBody()).isNotEmpty().isSameAs(openApi.text().getBody());
    }

    @Test
    void requestsShareTheFilesOfTheDashboard() throws IOException {
        assertThat(dashboard.start("text/html").getBody())
                .isNotEmpty()
                .isSameAs(dashboard.start("text/html").getBody());
        assertThat(dashboard.own("app.js").getBody()).isNotEmpty().isSameAs(dashboard.own("app.js").getBody());
        assertThat(dashboard.library("d3.js").getBody()).isNotEmpty().isSameAs(dashboard.library("d3.js").getBody());
    }
}

package dev.synod.server.rest;

import dev.synod.dashboard.internal.WebJar;
import java.io.IOException;
import java.net.URI;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.reactive.config.ResourceHandlerRegistry;
import org.springframework.web.reactive.config.WebFluxConfigurer;

/**
 * Serves the OpenAPI document, and Swagger UI that shows it. The document is a file; {@code OpenApiTest} generates it
 * from the endpoints.
 */
@Controller
class OpenApiController implements WebFluxConfigurer {

    private static final String SHOWN = "/swagger-ui/";

    private final SharedFiles files = new SharedFiles();

    @GetMapping(path = "/v1/openapi.json", produces = MediaType.APPLICATION_JSON_VALUE)
    ResponseEntity<byte[]> text() throws IOException {
        return ResponseEntity.ok(files.content(new ClassPathResource("openapi.json", OpenApiController.class)));
    }

    @GetMapping("/docs")
    ResponseEntity<Void> shown() {
        return ResponseEntity.status(HttpStatus.FOUND)
                .location(URI.create("." + SHOWN + "index.html")) // a proxy may have removed a prefix
                .build();
    }

    /** Serves this module's {@code swagger-initializer.js}, which names the document, instead of Swagger UI's own. */
    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        registry.addResourceHandler(SHOWN + "**")
                .addResourceLocations(
                        "classpath:/dev/synod/server/rest/swagger-ui/",
                        "classpath:/" + new WebJar("org.webjars", "swagger-ui").folder());
    }
}

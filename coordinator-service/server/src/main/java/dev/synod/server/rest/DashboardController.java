package dev.synod.server.rest;

import dev.synod.dashboard.internal.DashboardFiles;
import dev.synod.server.rest.http.MediaTypes;
import java.io.IOException;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.server.ResponseStatusException;

/** Serves the dashboard's files. */
@Controller
class DashboardController {

    private final DashboardFiles files = new DashboardFiles();

    /** Returns the page to browsers. Other clients get the addresses that they may look for. */
    @GetMapping("/")
    ResponseEntity<byte[]> start(@RequestHeader(value = HttpHeaders.ACCEPT, defaultValue = "") String accept)
            throws IOException {
        return accept.contains(MediaType.TEXT_HTML_VALUE)
                ? files.page()
                : ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(MediaTypes.JSON))
                        .varyBy(HttpHeaders.ACCEPT)
                        .body(new ClassPathResource("index.json", DashboardController.class).getContentAsByteArray());
    }

    @GetMapping("/dashboard/{file}")
    ResponseEntity<byte[]> own(@PathVariable("file") String name) {
        return files.file(name).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    @GetMapping("/dashboard/lib/{file}")
    ResponseEntity<byte[]> library(@PathVariable("file") String name) {
        return own("lib/" + name);
    }
}

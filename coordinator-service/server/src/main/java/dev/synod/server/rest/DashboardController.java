package dev.synod.server.rest;

import dev.synod.server.rest.http.MediaTypes;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.MediaTypeFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.util.DigestUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.server.ResponseStatusException;

/**
 * Serves the dashboard: files that a browser runs. They contain nothing secret; the browser reads everything else from
 * the API, with the rights of its user. Files are read on demand: most instances never show their dashboard.
 */
@Controller
class DashboardController {

    /** Nothing from other hosts, no scripts in the page's text, and no frame of another site around it. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data: blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String FOLDER = "dev/synod/server/dashboard/";
    private static final Pattern FILE = Pattern.compile("[a-z0-9-]+\\.(js|css|svg)");

    /** The libraries' files, by the names that the dashboard uses. */
    private static final Map<String, Library> LIBRARIES = Map.of(
            "d3.js", new Library(new WebJar("org.webjars.npm", "d3"), "dist/d3.min.js"),
            "uplot.js", new Library(new WebJar("org.webjars.npm", "uplot"), "dist/uPlot.iife.min.js"),
            "uplot.css", new Library(new WebJar("org.webjars.npm", "uplot"), "dist/uPlot.min.css"));

    private record Library(WebJar jar, String file) {}

    private final SharedFiles files = new SharedFiles();

    /** Returns the page to browsers. Other clients get the addresses that they may look for. */
    @GetMapping("/")
    ResponseEntity<byte[]> start(@RequestHeader(value = HttpHeaders.ACCEPT, defaultValue = "") String accept)
            throws IOException {
        return accept.contains(MediaType.TEXT_HTML_VALUE)
                ? file(FOLDER + "index.html")
                : ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(MediaTypes.JSON))
                        .varyBy(HttpHeaders.ACCEPT)
                        .body(files.content(new ClassPathResource(FOLDER + "index.json")));
    }

    @GetMapping("/dashboard/{file}")
    ResponseEntity<byte[]> own(@PathVariable("file") String name) throws IOException {
        return file(FILE.matcher(name).matches() ? FOLDER + name : "");
    }

    @GetMapping("/dashboard/lib/{file}")
    ResponseEntity<byte[]> library(@PathVariable("file") String name) throws IOException {
        var library = LIBRARIES.get(name);
        return file(library == null ? "" : library.jar().folder() + library.file());
    }

    /** A browser asks again for each file, so that it never mixes the files of two releases. */
    private ResponseEntity<byte[]> file(String path) throws IOException {
        var file = new ClassPathResource(path);
        if (path.isEmpty() || !file.isReadable()) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        byte[] content = files.content(file);
        return ResponseEntity.ok()
                .contentType(MediaTypeFactory.getMediaType(path).orElseThrow())
                .cacheControl(CacheControl.noCache())
                .eTag(DigestUtils.md5DigestAsHex(content))
                .varyBy(HttpHeaders.ACCEPT)
                .header("Content-Security-Policy", POLICY)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .body(content);
    }
}

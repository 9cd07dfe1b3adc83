package dev.synod.dashboard.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaTypeFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.util.DigestUtils;

/**
 * The files that a browser runs. They contain nothing secret: the page reads everything else from the API, with the
 * rights of its user. Each is read when it is first needed, since most instances never show their dashboard.
 */
public final class DashboardFiles {

    /** Nothing from other hosts, no scripts in the page's text, and no frame of another site around it. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data: blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String FOLDER = "dev/synod/dashboard/";
    private static final Pattern OWN = Pattern.compile("[a-z0-9-]+\\.(js|css|svg)");

    /** The libraries' files, by the names that the dashboard uses. */
    private static final Map<String, Library> LIBRARIES = Map.of(
            "lib/d3.js", new Library(new WebJar("org.webjars.npm", "d3"), "dist/d3.min.js"),
            "lib/uplot.js", new Library(new WebJar("org.webjars.npm", "uplot"), "dist/uPlot.iife.min.js"),
            "lib/uplot.css", new Library(new WebJar("org.webjars.npm", "uplot"), "dist/uPlot.min.css"));

    private record Library(WebJar jar, String file) {}

    /** All requests for a file share its bytes. */
    private final Map<String, ResponseEntity<byte[]>> answers = new ConcurrentHashMap<>();

    /** The page, as a server has it. */
    public ResponseEntity<byte[]> page() {
        return read(FOLDER + "index.html").orElseThrow();
    }

    /** The page for an application, whose own login decides who may use it. */
    public ResponseEntity<byte[]> pageOfApplication() {
        var text = new String(Objects.requireNonNull(page().getBody()), StandardCharsets.UTF_8)
                .replace("data-host=\"server\"", "data-host=\"application\"");
        return answer("index.html", text.getBytes(StandardCharsets.UTF_8));
    }

    /** A file by the name that the page asks for below {@code dashboard/}. */
    public Optional<ResponseEntity<byte[]>> file(String name) {
        return Optional.ofNullable(LIBRARIES.get(name))
                .map(library -> library.jar().folder() + library.file())
                .or(() -> Optional.of(FOLDER + name).filter(any -> OWN.matcher(name).matches()))
                .flatMap(this::read);
    }

    private Optional<ResponseEntity<byte[]>> read(String path) {
        var file = new ClassPathResource(path, DashboardFiles.class.getClassLoader());
        return Optional.of(path)
                .filter(any -> answers.containsKey(path) || file.isReadable())
                .map(any -> answers.computeIfAbsent(path, first -> answer(path, content(file))));
    }

    private static byte[] content(ClassPathResource file) {
        try {
            return file.getContentAsByteArray();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** A browser asks again for each file, so that it never mixes the files of two releases. */
    private static ResponseEntity<byte[]> answer(String path, byte[] content) {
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

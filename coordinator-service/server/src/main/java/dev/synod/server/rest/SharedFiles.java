package dev.synod.server.rest;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.springframework.core.io.ClassPathResource;

/**
 * Files of the class path that anyone may fetch. Each is read when it is first asked for, and all requests share it.
 *
 * <p>A client that does not read keeps its answer in memory. With a copy for each request, some hundred connections
 * would fill the heap.
 */
final class SharedFiles {

    private final Map<String, byte[]> contents = new HashMap<>();

    /** Returns the content of a file. The caller must not change it. */
    synchronized byte[] content(ClassPathResource file) throws IOException {
        byte[] content = contents.get(file.getPath());
        if (content == null) {
            content = file.getContentAsByteArray();
            contents.put(file.getPath(), content);
        }
        return content;
    }
}

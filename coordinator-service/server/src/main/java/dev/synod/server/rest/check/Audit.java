package dev.synod.server.rest.check;

import dev.synod.coordination.MultiHoldView;
import dev.synod.server.rest.http.ApiEndpoint;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.RestResponse;
import dev.synod.server.security.AuditFile;
import dev.synod.server.security.AuditSettings;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a line of JSON for each request of the API: who sent it, from where, what it was about, and whether it was
 * allowed. It never writes credentials, bodies or queries. A stream may last for hours, so each line is written when
 * its answer begins.
 */
final class Audit implements RequestCheck, AutoCloseable {

    private static final int LONGEST_METHOD = 20;
    private static final int LONGEST_PATH = 500;
    private static final int LONGEST_NAME = 200;

    private final ObjectWriter lines;
    private final Optional<AuditFile> file;
    private final boolean reads;
    private final boolean knowsCallers;

    /** @param knowsCallers whether callers must authenticate */
    Audit(AuditSettings settings, JsonMapper mapper, boolean knowsCallers) {
        this.knowsCallers = knowsCallers;
        // A terminal obeys some characters beyond ASCII.
        lines = mapper.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);
        reads = settings.reads();
        file = settings.file().map(path -> new AuditFile(path, settings));
        file.ifPresent(AuditFile::startWriting);
    }

    /** How many lines were lost since the start. */
    double lost() {
        return file.map(AuditFile::lost).orElse(0L);
    }

    @Override
    public Verdict check(RestRequest request, RestResponse response) {
        return Verdict.PASSED;
    }

    @Override
    public void answering(RestRequest request, RestResponse response) {
        if (file.isEmpty() || !request.isOfApi()) {
            return;
        }
        int status = response.status();
        if (status == 200 && request.endpoint().filter(ApiEndpoint::hasCommands).isPresent()) {
            return; // each of its commands has a line
        }
        boolean isStranger = knowsCallers && request.sender().isEmpty();
        // A malformed path is refused before its credentials are read.
        boolean isAllowed = isStranger ? status < 400 : status != 401 && status != 403;
        if (isAllowed && request.isRead() && !reads) {
            return;
        }
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("time", Instant.now().toString());
        if (!isStranger) {
            line.put("caller", request.caller().name());
        }
        line.put("from", request.client().address().getHostAddress());
        line.put("method", cut(request.method(), LONGEST_METHOD));
        line.put("path", cut(request.head().path(), LONGEST_PATH));
        operation(request).filter(_ -> !isStranger).ifPresent(operation -> {
            line.put("operation", operation.toString());
            line.put("names", names(operation, request).stream()
                    .limit(MultiHoldView.MOST_LOCKS)
                    .map(name -> cut(name, LONGEST_NAME))
                    .toList());
        });
        line.put("allowed", isAllowed);
        line.put("status", status);
        Optional.ofNullable(response.header("Synod-Position"))
                .ifPresent(position -> line.put("position", Long.parseLong(position)));
        String text = lines.writeValueAsString(line);
        file.ifPresent(isStranger ? written -> written.writeOfStranger(text) : written -> written.write(text));
    }

    private static String cut(String text, int longest) {
        return text.substring(0, Math.min(longest, text.length()));
    }

    private static Optional<Operation> operation(RestRequest request) {
        return request.endpoint().flatMap(found -> found.annotation(RequiresRight.class)).map(RequiresRight::value);
    }

    private static List<String> names(Operation operation, RestRequest request) {
        return request.names().isEmpty() ? request.variable(operation.kind().one()).stream().toList() : request.names();
    }

    @Override
    public void close() {
        file.ifPresent(AuditFile::close);
    }
}

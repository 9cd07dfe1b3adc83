package dev.synod.server.rest.connection;

import dev.synod.server.rest.connection.WatchedProtocol.WatchedProcessor;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.ClientPlaces;
import dev.synod.server.rest.http.ProblemResponses;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Objects;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Admits requests to their places before anything reads their bodies, the more important ones first. Others are refused
 * at once.
 *
 * <p>It also adds the {@link ClientConnection} to each request: the servlet API gives no access to the connection.
 */
public final class AdmissionValve extends ValveBase {

    private final ClientPlaces refused = new ClientPlaces();
    private final Admission admission;
    private final HeapLimits limits;
    private final JsonMapper mapper;

    public AdmissionValve(Admission admission, JsonMapper mapper) {
        super(true);
        this.admission = admission;
        this.limits = admission.limits();
        this.mapper = mapper;
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        boolean isMalformed = response.getCoyoteResponse().isError();
        if (isMalformed
                || !(request.getCoyoteRequest().getNote(WatchedProtocol.NOTE) instanceof WatchedProcessor processor)) {
            getNext().invoke(request, response);
            return;
        }
        var claimed = RequestPriority.of(
                Objects.requireNonNullElse(request.getMethod(), ""),
                Objects.requireNonNullElse(request.getRequestURI(), ""),
                Objects.requireNonNullElse(request.getQueryString(), ""));
        processor.beginRequest();
        var priority = admission.priority(claimed, request, 0);
        var connection = processor.connection();
        boolean isAdmitted = processor.isSending()
                ? admission.enterLarge(connection, processor.bodyBytes())
                : admission.enter(connection, priority);
        if (!isAdmitted) {
            refuse(processor, request, response);
            return;
        }
        request.setAttribute(ClientConnection.ATTRIBUTE, connection);
        getNext().invoke(request, response);
        if (!processor.isSending()) {
            admission.served(connection, priority);
        }
    }

    /**
     * Answers without reading the body. Then Tomcat reads and drops it, so that the client sees the answer and not a
     * broken connection, unless there is no place for that either.
     */
    private void refuse(WatchedProcessor processor, Request request, Response response) throws IOException {
        ProblemResponses.write(Admission.FULL, mapper, response.getResponse());
        response.finishResponse();
        boolean mayRead = !processor.isSending()
                || processor.connection().enter(refused, limits.sending(), processor.bodyBytes());
        if (!mayRead) {
            request.getCoyoteRequest().action(ActionCode.DISABLE_SWALLOW_INPUT, null);
        }
    }

    /** Tomcat calls this every {@code server.tomcat.background-processor-delay}. */
    @Override
    public void backgroundProcess() {
        admission.disconnectLate();
        refused.disconnectLate();
    }
}

package dev.synod.demo;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells the demo as a story: a line for each step, and a line for what came of it. With {@link Detail#REQUESTS}, also
 * each request as a curl command, and its unchanged answer.
 */
final class DemoOutput {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration ANSWER = Duration.ofSeconds(10);

    /** The longest time in which nothing is printed while a process starts. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private final PrintWriter out;
    private final Terminal terminal;
    private final Detail detail;
    private final LongSupplier nanos;
    private int steps;
    private long printedAt;

    /** How much is printed. */
    enum Detail {
        STORY,
        REQUESTS
    }

    DemoOutput(PrintWriter out, Terminal terminal, Detail detail, LongSupplier nanos) {
        this.out = out;
        this.terminal = terminal;
        this.detail = detail;
        this.nanos = nanos;
        printedAt = nanos.getAsLong();
    }

    /** Starts a step. A failure message contains its number. */
    void step(String what) {
        steps++;
        out.println();
        print(terminal.wrapped("    ", what).replaceFirst("^ {4}", "%-4s".formatted(steps + ".")));
    }

    String lastStep() {
        return "step " + steps;
    }

    /** Prints what came of the step. */
    void tell(String what) {
        print("    → " + what);
    }

    /** Says that the demo still waits for a process, if nothing was printed for a long time. */
    void waitingFor(String process) {
        if (nanos.getAsLong() - printedAt >= SILENCE.toNanos()) {
            print("    Still waiting for " + process + " to start.");
        }
    }

    /** Emphasizes the number that matters. */
    String strong(Object number) {
        return terminal.styled(Terminal.Style.GOOD, number.toString());
    }

    HttpReply get(DemoNode node, String path) throws IOException {
        return get(node.instance(), path);
    }

    HttpReply get(InstanceClient instance, String path) throws IOException {
        typed("curl '" + instance.url() + path + "'");
        return came(instance.get(path, ANSWER));
    }

    HttpReply delete(DemoNode node, String path) throws IOException {
        typed("curl -X DELETE '" + node.url() + path + "'");
        return came(node.instance().delete(path, ANSWER));
    }

    HttpReply put(DemoNode node, String path, Map<String, ?> body) throws IOException {
        typed("curl -X PUT " + withBody(node, path, body));
        return came(node.instance().put(path, body, ANSWER));
    }

    HttpReply post(DemoNode node, String path, Map<String, ?> body) throws IOException {
        typed("curl -X POST " + withBody(node, path, body));
        return came(node.instance().post(path, body, ANSWER));
    }

    HttpReply post(DemoNode node, String path) throws IOException {
        typed("curl -X POST '" + node.url() + path + "'");
        return came(node.instance().post(path, ANSWER));
    }

    /** The arguments of a curl command with a body. */
    static String withBody(DemoNode node, String path, Map<String, ?> body) {
        return node.url() + path + " -H 'Content-Type: application/json' -d '" + JSON.writeValueAsString(body) + "'";
    }

    private void typed(String line) {
        detail("$ " + line);
    }

    private HttpReply came(HttpReply reply) {
        detail(reply.status() + (reply.body().isEmpty() ? "" : " " + reply.body()));
        return reply;
    }

    private void detail(String line) {
        if (detail == Detail.REQUESTS) {
            print("    " + line);
        }
    }

    private void print(String line) {
        out.println(line);
        out.flush();
        printedAt = nanos.getAsLong();
    }
}

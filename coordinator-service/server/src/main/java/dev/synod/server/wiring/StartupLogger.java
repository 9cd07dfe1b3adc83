package dev.synod.server.wiring;

import dev.synod.node.port.NodeStatus;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationListener;

/** Logs one line when the instance has started. On a terminal, it also says what to do next. */
final class StartupLogger implements ApplicationListener<ApplicationReadyEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(StartupLogger.class);

    /** The launcher sets this system property if the output goes to a terminal. */
    private static final String TERMINAL = "dev.synod.terminal";

    private final NodeConfiguration plan;
    private final Supplier<NodeStatus> node;

    StartupLogger(NodeConfiguration plan, Supplier<NodeStatus> node) {
        this.plan = plan;
        this.node = node;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        var url = url(event);
        LOG.info(
                "node={} cluster={} api={} peers={} data={}",
                plan.self(),
                plan.clusterId(),
                url,
                plan.peers().map(Object::toString).orElse("none"),
                storage());
        if (isOnTerminal()) {
            System.out.println(welcome(url, node.get().ready(), isClusterOfOne()));
        }
    }

    /** The address of the API. */
    static String url(ApplicationReadyEvent event) {
        var server = ((WebServerApplicationContext) event.getApplicationContext()).getWebServer();
        var environment = event.getApplicationContext().getEnvironment();
        return ApiAddress.scheme(environment) + "://" + ApiAddress.address(environment) + ":"
                + (server == null ? "none" : server.getPort());
    }

    static boolean isOnTerminal() {
        return System.getProperty(TERMINAL) != null;
    }

    private boolean isClusterOfOne() {
        return node.get().membership().configuration().members().keySet().equals(Set.of(plan.self()));
    }

    static String welcome(String url, boolean isReady, boolean isAlone) {
        var option = url.endsWith(":7171") ? "" : " --url " + url;
        return isReady
                ? """

                    Synod is ready%s. Its dashboard: %s/
                    Try it in another terminal:    ./synod lock hello%s -- echo "I hold the lock"
                    """.formatted(isAlone ? ", as a cluster of one" : "", url, option)
                : """

                    Synod has started, and waits for a majority of the cluster's members. Its dashboard: %s/
                    See who is missing:  ./synod status%s
                    """.formatted(url, option);
    }

    private String storage() {
        return switch (plan.role()) {
            case OBSERVER -> "none";
            case VOTER -> plan.database().map(Object::toString).orElseGet(() -> plan.directory().toString());
        };
    }
}

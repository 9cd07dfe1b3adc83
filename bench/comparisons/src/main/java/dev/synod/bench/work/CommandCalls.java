package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Work;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.servers.Site;
import java.util.List;
import java.util.concurrent.Callable;

/** Verbs of the command line. Each call starts a JVM. */
public final class CommandCalls {

    private final Servers servers;
    private final Deployment deployment;

    public CommandCalls(Servers servers, Deployment deployment) {
        this.servers = servers;
        this.deployment = deployment;
    }

    public Contender locks() {
        return contender("lock", () -> command("lock", "command", "--", "true"));
    }

    public Contender leads() {
        return contender("lead", () -> command("lead", "command", "--", "true"));
    }

    public Contender writes(int bytes) {
        return contender("event of " + bytes + " bytes",
                () -> command("publish", "written", "written", '"' + "x".repeat(bytes) + '"'));
    }

    public Contender pages(int events) {
        return contender("page of " + events + " events",
                () -> command("events", RestCalls.topicWith(deployment.nodes(servers), events), "--after=0"));
    }

    private List<String> command(String verb, String... rest) {
        return deployment.nodes(servers).command(verb, rest);
    }

    private Contender contender(String feature, Callable<List<String>> command) {
        return new Contender(Contender.SYNOD, deployment.of("command line, " + feature), () -> {
            var words = command.call();
            return Work.of((thread, key) -> Site.run(words));
        });
    }
}

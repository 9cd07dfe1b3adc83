package dev.synod.server.cli.webhook;

import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.cli.process.StopSignal;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Adds sidecars to new pods until it is stopped. */
@Command(
        name = "webhook",
        description = {
            "Adds an observer as a sidecar to each new pod with the label synod.dev/inject: \"true\".",
            "",
            "The API server of Kubernetes calls it by HTTPS at /inject; /health reports that it runs. The chart "
                    + "starts it "
                    + "and writes its files. It changes no pod that exists, and never prevents a pod from starting."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:stopped by SIGTERM or Ctrl-C", " 1:it cannot start; the message says why"},
        footer = {"", "Example: synod webhook --sidecars sidecars --tls tls --port 8443"})
public final class WebhookCommand implements Callable<Integer> {

    @Option(
            names = "--sidecars",
            paramLabel = "DIR",
            defaultValue = "/etc/synod/sidecars",
            description = "directory with a file CLUSTER.yaml for each cluster (default ${DEFAULT-VALUE})")
    private Path sidecars = Path.of("");

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = "synod",
            description = "the cluster for pods without the annotation synod.dev/cluster (default ${DEFAULT-VALUE})")
    private String cluster = "";

    @Option(
            names = "--tls",
            paramLabel = "DIR",
            defaultValue = "/etc/synod/tls",
            description = "directory with tls.crt and tls.key; reloaded when they change (default ${DEFAULT-VALUE})")
    private Path tls = Path.of("");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "10250",
            description = "port to listen on (default ${DEFAULT-VALUE}, which firewalls usually open for control "
                    + "planes)")
    private int port;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws Exception {
        if (port < 0 || port > 65_535) {
            throw new ParameterException(spec.commandLine(), "--port must be from 0 to 65535");
        }
        return StopSignal.interrupts(this::serve);
    }

    private int serve() {
        var out = spec.commandLine().getOut();
        try {
            var files = new SidecarTemplates(sidecars, cluster);
            var clusters = files.files().keySet();
            if (!clusters.contains(cluster)) {
                spec.commandLine().getErr().println("synod: " + sidecars + " has no file " + cluster + ".yaml, so only "
                        + "pods with the annotation synod.dev/cluster get a sidecar. Check --cluster");
            }
            var context = new ReloadingCertificate(tls, out::println, InstantSource.system()).context();
            try (var server = WebhookServer.open(port, context, new AdmissionReview(files, out::println))) {
                out.println("webhook on port " + server.port() + " for clusters " + clusters);
                new Semaphore(0).acquire();
            }
        } catch (InterruptedException stopped) {
            // Stopped by SIGTERM or Ctrl-C; the server is closed.
        } catch (BindException taken) {
            spec.commandLine().getErr().println("synod: port " + port + " is in use or not allowed. Set another one "
                    + "with --port");
            return ExitCode.FAILED;
        } catch (IOException | GeneralSecurityException wrong) {
            spec.commandLine().getErr().println("synod: " + wrong.getMessage());
            return ExitCode.FAILED;
        }
        return 0;
    }
}

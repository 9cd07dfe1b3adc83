package dev.synod.server.cli.doctor;

import static dev.synod.client.SessionSettings.CLOCK_RATE_BOUND;

import dev.synod.api.Cluster;
import dev.synod.api.ProblemList;
import dev.synod.server.cli.command.StatusCommand;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks what one instance knows about its cluster, its disk and its clock, and asks it for its problems. */
final class InstanceCheck {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    private static final double GIBI = 1L << 30;

    /** With less free space, the disk may be full before somebody looks. */
    private static final double LITTLE_SPACE = GIBI;

    private final InstanceClient instance;
    private final int metricsPort;
    private final Optional<Metrics> before;
    private final List<Finding> findings = new ArrayList<>();

    /** @param before metrics from at least a second ago, to measure the clock's rate */
    InstanceCheck(InstanceClient instance, int metricsPort, Optional<Metrics> before) {
        this.instance = instance;
        this.metricsPort = metricsPort;
        this.before = before;
    }

    List<Finding> run() {
        try {
            var cluster = instance.get("/v1/cluster", WITHIN).as(Cluster.class);
            cluster.database().ifPresentOrElse(this::checkDatabase, () -> {
                checkQuorum(cluster);
                checkReleases(cluster);
                checkMachine(cluster);
            });
            var problems = instance.get("/v1/problems", WITHIN).as(ProblemList.class);
            problems.problems().forEach(problem -> findings.add(Finding.of(problem)));
        } catch (IOException unanswered) {
            findings.add(Finding.error(
                    "unreachable",
                    String.valueOf(unanswered.getMessage()),
                    "Read why in the last lines of its log, and start it. Or name another instance with --url."));
        } catch (HttpReply.RefusedException refused) {
            if (refused.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw refused; // the caller's mistake, such as a wrong token
            }
            findings.add(Finding.error(
                    "not-checked",
                    instance.url() + " answers " + refused.getMessage(),
                    "Try again in a moment. If it goes on, read why in the last lines of its log."));
        }
        return findings;
    }

    private void checkDatabase(Cluster.Database database) {
        if (database.obstacle().isEmpty()) { // or else it is one of its problems
            findings.add(Finding.ok(
                    "database",
                    "The instance reads the log in " + database.url() + ", at row " + database.row() + "."));
        }
    }

    private void checkQuorum(Cluster cluster) {
        var self = "node " + cluster.self();
        var president = cluster.president();
        if (president.isEmpty()) {
            return; // one of its problems, with the reason
        }
        long voters = cluster.members().stream().filter(member -> member.role().equals("voter")).count();
        findings.add(Finding.ok(
                "quorum",
                self + " hears the president, node " + president.get() + ". The cluster has " + voters
                        + (voters == 1 ? " voter." : " voters, and needs " + (voters / 2 + 1) + " of them.")));
        if (voters > 1 && StatusCommand.isOfObserver(cluster)) {
            findings.add(Finding.ok(
                    "voters",
                    "Not checked: whether the other voters run, because " + self + " has no vote. Ask a voter too."));
        }
        if (voters % 2 == 0) {
            findings.add(Finding.warning(
                    "even-voters",
                    "With " + voters + " voters, the cluster bears no more failures than with " + (voters - 1) + ".",
                    "Add one with synod members add, or remove one."));
        }
    }

    private void checkReleases(Cluster cluster) {
        var releases = cluster.members().stream()
                .flatMap(member -> member.release().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        findings.add(Finding.ok(
                "releases",
                "Releases of the connected members: " + (releases.isEmpty() ? "none" : releases) + "; feature level "
                        + cluster.level() + "."));
    }

    private void checkMachine(Cluster cluster) {
        var node = "node " + cluster.self();
        var now = Metrics.of(instance, metricsPort).filter(metrics -> metrics.areOf(cluster));
        if (now.isEmpty()) {
            findings.add(Finding.ok(
                    "metrics",
                    "Not checked: disk and clock of " + node + ", because this machine cannot reach its metrics at"
                            + " port " + metricsPort + ". Name their port with --metrics-port."));
            return;
        }
        checkDisk(node, now.get());
        before.filter(earlier -> earlier.areOf(cluster)).ifPresent(earlier -> checkClock(node, earlier, now.get()));
    }

    private void checkDisk(String node, Metrics now) {
        if (now.value("disk_total_bytes").orElse(0.0) == 0) {
            return; // it has no data directory, like an observer
        }
        double free = now.value("disk_free_bytes").orElse(0.0);
        var sync = now.value("synod_journal_persist_longest_seconds").map(seconds -> seconds * 1_000);
        var disk = "The disk of " + node + " has " + String.format(Locale.ROOT, "%.1f GB free", free / GIBI)
                + sync.map(millis -> String.format(Locale.ROOT, ", and its slowest sync lately took %.0f ms", millis))
                        .orElse("")
                + ".";
        findings.add(
                free >= LITTLE_SPACE
                        ? Finding.ok("disk", disk)
                        : Finding.warning("disk-space", disk, "Free space on the volume, or enlarge it."));
    }

    /** The instance measured its uptime at some time between request and answer, so only a sure difference counts. */
    private void checkClock(String node, Metrics earlier, Metrics now) {
        var start = earlier.value("process_uptime_seconds");
        var end = now.value("process_uptime_seconds");
        if (start.isEmpty() || end.isEmpty()) {
            return;
        }
        double there = end.get() - start.get();
        double shortest = (now.sentNanos() - earlier.answeredNanos()) / 1e9;
        double longest = (now.answeredNanos() - earlier.sentNanos()) / 1e9;
        boolean isWrong = there > longest * (1 + CLOCK_RATE_BOUND) || there < shortest * (1 - CLOCK_RATE_BOUND);
        findings.add(
                isWrong
                        ? Finding.error(
                                "clock-rate",
                                String.format(
                                        Locale.ROOT,
                                        "The clock of %s counted %.2f s while this machine's clock counted %.2f s.",
                                        node,
                                        there,
                                        (shortest + longest) / 2),
                                "Sessions may end too early or too late. Check the virtual machines' clocks; @Fenced "
                                        + "protects your data also with wrong clocks.")
                        : Finding.ok("clock", "The clock of " + node + " runs as fast as this machine's."));
    }
}

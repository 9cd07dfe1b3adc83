package dev.synod.server.ops;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.server.archive.ArchiveStatus;
import dev.synod.service.ProblemService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports the archive's status. Never down: without the archive's database the node works as before, and the events
 * wait in the replicated state.
 */
public final class ArchiveHealth implements HealthIndicator, ProblemService.Source {

    /** In slots, as in the alert. */
    private static final long MOST_LAG = 10_000;

    private final Supplier<ArchiveStatus> archive;

    public ArchiveHealth(Supplier<ArchiveStatus> archive) {
        this.archive = archive;
    }

    @Override
    public Health health() {
        var status = archive.get();
        return health(status)
                .withDetail("duty", duty(status.duty()))
                .withDetail("through", status.through().number())
                .withDetail("lag", status.lag())
                .withDetail("missed", status.missed())
                .build();
    }

    private static Health.Builder health(ArchiveStatus status) {
        if (status.failure().isPresent()) {
            var failure = status.failure().get();
            return Health.unknown()
                    .withDetail("reason", isOfSpace(failure) ? "no-space" : "database-fails")
                    .withDetail("sentence", failing(failure) + " " + failure.remedy());
        }
        if (status.missed() > 0) {
            return Health.unknown().withDetail("reason", "gap").withDetail("sentence", gap(status));
        }
        return Health.up();
    }

    private static boolean isOfSpace(ArchiveStatus.Failure failure) {
        return failure.kind() == ArchiveStatus.Failure.Kind.NO_SPACE;
    }

    private static String failing(ArchiveStatus.Failure failure) {
        var what = isOfSpace(failure) ? "The archive has stopped" : "The archive's database fails";
        return what + " (" + failure.reason() + "). Events wait in the replicated state. When it is full,"
                + " publishing is refused. The topics synod.* may lose their oldest events.";
    }

    private static String gap(ArchiveStatus status) {
        return "This archive lacks " + status.missed() + " events, which were deleted before this node could archive"
                + " them. The archive of an earlier president may have them, or the old primary after a failover.";
    }

    @Override
    public List<Item> problems() {
        var status = archive.get();
        if (status.failure().isPresent()) {
            var failure = status.failure().get();
            var remedy = Optional.of(failure.remedy());
            return List.of(isOfSpace(failure)
                    ? problem("archive-stopped", failing(failure), remedy)
                    : problem("archive-fails", failing(failure), remedy));
        }
        var found = new ArrayList<Item>();
        if (status.lag() > MOST_LAG) {
            found.add(problem(
                    "archive-lags",
                    "The archive is " + status.lag() + " slots behind. If too many events wait, the cluster refuses new"
                            + " ones.",
                    Optional.of("Check whether its database is slow or lacks space.")));
        }
        if (status.missed() > 0) {
            found.add(problem("archive-gap", gap(status), Optional.empty()));
        }
        return found;
    }

    private static Item problem(String code, String text, Optional<String> remedy) {
        return new Item(code, Severity.warning, text, remedy, Optional.empty());
    }

    private static String duty(ArchiveStatus.Duty duty) {
        return switch (duty) {
            case OURS -> "this node archives";
            case ANOTHERS -> "the president archives";
        };
    }
}

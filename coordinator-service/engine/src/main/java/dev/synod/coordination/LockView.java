package dev.synod.coordination;

import dev.synod.coordination.name.LockName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A lock at one position. A lock that nobody uses has no holders and no waiting holds.
 *
 * @param withheld the whole lock delay if one is running; nobody gets the lock until it is over. Zero for the
 *     pause between two batches of grants
 */
public record LockView(LockName name, List<HoldView> holders, List<HoldView> waiting, Optional<Duration> withheld) {}

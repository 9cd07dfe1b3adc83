package dev.synod.api;

import java.time.Instant;
import java.util.Optional;

/**
 * The time before an election's last change of leader in which nobody may have done the leader's work.
 *
 * @param position ledger position of that change, which is the term of the current leader
 * @param since wall-clock time at which the session of the leader before began to run out; null if it did not expire,
 *     or if the cluster's events about that are no longer stored
 */
public record Vacancy(long position, Optional<Instant> since) {}

package dev.synod.client;

/**
 * The lead of an election. This process has it until it withdraws, hands over, or its session ends.
 *
 * <p>A withdrawal is a release, also the one at a shutdown: {@link #isValid} becomes false, but the actions of
 * {@link #onLost} do not run.
 */
public interface Leadership extends Lease {}

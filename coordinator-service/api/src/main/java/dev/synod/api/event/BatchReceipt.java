package dev.synod.api.event;

/**
 * Where the events of a batch are stored in their topic.
 *
 * @param repeated whether an earlier request had stored them
 */
public record BatchReceipt(long firstSequence, long lastSequence, boolean repeated) {}

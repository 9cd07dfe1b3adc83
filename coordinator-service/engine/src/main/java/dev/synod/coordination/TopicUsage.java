package dev.synod.coordination;

import java.util.Optional;

/**
 * How many topics there are, and how many there may be.
 *
 * @param largest the caller that has created the most of them; empty if no topic's creator is known
 */
public record TopicUsage(int topics, int limit, Optional<String> largest) {}

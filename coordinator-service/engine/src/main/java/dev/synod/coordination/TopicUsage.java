package dev.synod.coordination;

import java.util.Optional;

/**
 * How many topics there are, and how many there may be.
 *
 * @param creatorOfMost the caller that has created more than half of them, if one is known to have
 */
public record TopicUsage(int topics, int limit, Optional<String> creatorOfMost) {}

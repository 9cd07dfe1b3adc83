package dev.synod.api.event;

import java.util.Optional;

/**
 * Asks that listeners get dead letters again.
 *
 * @param sequence of one dead letter in its topic. Default: all that wait now
 * @param listener only the dead letters of this listener
 * @param reason for people to read
 */
public record DeliveryRequest(Optional<Long> sequence, Optional<String> listener, Optional<String> reason) {}

package dev.synod.spring.listener;

import dev.synod.api.event.Event;

/**
 * One call of a listener's method.
 *
 * @param read what the cursor passes with the call
 * @param event what the method gets: the same, unless that asks for the delivery of a dead letter
 */
record Delivery(Event read, Event event) {}

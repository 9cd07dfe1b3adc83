package dev.synod.spring.outbox;

import dev.synod.client.internal.SessionBatches;
import dev.synod.client.internal.Timers;
import java.util.concurrent.Executor;

/**
 * What all outboxes of a process use.
 *
 * @param threads for the relay, and for the requests to Synod
 */
record OutboxPorts(SessionBatches batches, Timers timers, Executor threads, SynodOutboxProperties settings) {}

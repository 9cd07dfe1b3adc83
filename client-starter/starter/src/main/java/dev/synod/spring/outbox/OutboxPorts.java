package dev.synod.spring.outbox;

import dev.synod.client.SessionBatches;
import dev.synod.client.Timers;
import java.util.concurrent.Executor;

/**
 * What all outboxes of a process use.
 *
 * @param threads for the relay, and for the requests to Synod
 */
record OutboxPorts(SessionBatches batches, Timers timers, Executor threads, SynodOutboxProperties settings) {}

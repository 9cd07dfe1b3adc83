package dev.synod.embedded;

import dev.synod.client.SynodException;
import dev.synod.embedded.EmbeddedCluster.Drive;
import dev.synod.node.port.Coordinator;
import dev.synod.service.RequestWaiter;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Connects a process to its embedded cluster. Tests can cut the connection. */
final class ClusterConnection {

    private final Drive drive;
    private final CompletableFuture<Void> closed;
    private final AtomicInteger waiting;
    private volatile CompletableFuture<Void> cut = new CompletableFuture<>();

    /** @param waiting counts the threads that wait over any connection of the cluster */
    ClusterConnection(Drive drive, CompletableFuture<Void> closed, AtomicInteger waiting) {
        this.drive = drive;
        this.closed = closed;
        this.waiting = waiting;
    }

    Coordinator node() {
        return drive.node();
    }

    Instant wall() {
        return drive.wall();
    }

    void cut() {
        drive.cut();
        cut.complete(null);
    }

    void mend() {
        if (cut.isDone()) {
            cut = new CompletableFuture<>();
        }
    }

    /** @throws SynodException.Unavailable if the cluster is closed or the connection is cut */
    Waiter request() {
        if (closed.isDone()) {
            throw new SynodException.Unavailable("the embedded cluster is closed");
        }
        if (cut.isDone()) {
            throw new SynodException.Unavailable("the connection to the embedded cluster is cut");
        }
        return new Waiter();
    }

    /** Waits for the answer to one request. */
    final class Waiter implements RequestWaiter {

        private final CompletableFuture<Void> cutNow = cut;
        private boolean lost;

        /** Whether the connection was cut, or the thread interrupted, before the answer came. */
        boolean isLost() {
            return lost;
        }

        @Override
        public long nanos() {
            return drive.nanos();
        }

        @Override
        public <T> T join(CompletableFuture<T> answer) {
            drive.settle();
            return answer.join();
        }

        @Override
        public boolean enter() {
            return true;
        }

        @Override
        public void leave() {
            drive.answered();
        }

        @Override
        public <T> Waited<T> await(CompletableFuture<T> change) {
            drive.settle();
            if (!change.isDone()) {
                try {
                    drive.await(CompletableFuture.anyOf(change, cutNow, closed), waiting);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
            lost = !change.isDone();
            return lost ? new Waited.ClientGone<>() : new Waited.Answered<>(change.join());
        }
    }
}

package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodException;
import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What waits for the end of a transaction, with the database's own transactions. */
@ExtendWith(OutputCaptureExtension.class)
class TransactionEndTest {

    private final List<Object> story = new ArrayList<>();
    private final TransactionTemplate transaction =
            new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:end")));

    private void listen(String name) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                story.add(name);
            }
        });
    }

    @Test
    void eventsComeFirstThenTheApplicationsListenersAndLeasesEndLast() {
        transaction.executeWithoutResult(status -> {
            listen("registered before");
            TransactionEnd.afterCompletion(story::add);
            TransactionEnd.afterCommit(() -> story.add("event"));
            listen("registered after");
        });

        assertThat(story).containsExactly("event", "registered before", "registered after", Status.COMMITTED);
    }

    @Test
    void withoutATransactionAllHappensNow() {
        TransactionEnd.afterCommit(() -> story.add("event"));
        TransactionEnd.afterCompletion(story::add);

        assertThat(story).containsExactly("event", Status.COMMITTED);
    }

    @Test
    void aFailureReachesTheCallerButNeitherListenersNorLeasesSufferFromIt() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    TransactionEnd.afterCommit(() -> {
                        throw new IllegalArgumentException("no such topic");
                    });
                    TransactionEnd.afterCommit(() -> story.add("event"));
                    TransactionEnd.afterCompletion(story::add);
                    listen("listener");
                }))
                .hasMessage("no such topic");

        assertThat(story).containsExactly("event", "listener", Status.COMMITTED);
    }

    /** The elements of a Flux wait in such a queue. */
    @Test
    void aFailureInAQueueReachesTheCallerAndLaterEventsArePublished() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    var queue = CommitQueue.ofThread("sales");
                    Runnable refused = () -> {
                        throw new IllegalArgumentException("too large");
                    };
                    queue.add(refused);
                    queue.add(() -> story.add("event"));
                }))
                .hasMessage("too large");

        assertThat(story).containsExactly("event");
    }

    /** The transaction keeps its connection while each of them waits. */
    @Test
    void ifSynodIsAwayOnlyTheFirstEventWaitsForIt() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    TransactionEnd.afterCommit(() -> {
                        throw new SynodException.Unavailable("no coordinator answers");
                    });
                    TransactionEnd.afterCommit(() -> story.add("event"));
                }))
                .isInstanceOf(SynodException.Unavailable.class);

        assertThat(story).isEmpty();
    }

    @Test
    void ifNobodyKnowsWhetherItCommittedNothingIsPublishedButSaid(CapturedOutput output) {
        var manager = new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:end")) {
            private static final long serialVersionUID = 1;

            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                throw new TransactionSystemException("the connection broke");
            }
        };
        assertThatThrownBy(() -> new TransactionTemplate(manager).executeWithoutResult(status -> {
                    TransactionEnd.afterCommit(new Runnable() {
                        @Override
                        public void run() {
                            story.add("event");
                        }

                        @Override
                        public String toString() {
                            return "placed in orders";
                        }
                    });
                    TransactionEnd.afterCompletion(story::add);
                }))
                .isInstanceOf(TransactionSystemException.class);

        assertThat(story).containsExactly(Status.UNKNOWN);
        assertThat(output).contains("nobody knows whether a transaction was committed").contains("[placed in orders]");
    }
}

package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.mock.MockProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;

/** Does a fenced call wait for a connection or a row that its own thread has? */
class FencedConnectionsTest {

    private final String name = "ledger-" + UUID.randomUUID();

    private final ApplicationContextRunner postgres = new ApplicationContextRunner()
            .withPropertyValues(
                    "spring.datasource.url=" + Postgres.url(),
                    "spring.datasource.username=postgres",
                    "spring.datasource.hikari.connection-timeout=2000",
                    "spring.datasource.hikari.connection-init-sql=set lock_timeout = '5s'",
                    "synod.client.fence.initialize=always")
            .withConfiguration(FencedApplicationTest.JDBC)
            .withBean(Books.class);

    /** The only connection stands for a pool whose other connections belong to other requests. */
    private final ApplicationContextRunner web = postgres
            .withPropertyValues("spring.datasource.hikari.maximum-pool-size=1")
            .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
            .withUserConfiguration(FencedApplicationTest.WithHibernate.class);

    @Test
    void aWebRequestThatHasReadSomethingNeedsNoSecondConnection() {
        web.run(application -> inRequest(application, () -> withToken(7, () -> application
                .getBean(Books.class)
                .write(() -> assertThat(committedTokens()).containsExactly(7L)))));
    }

    @Test
    void aWebRequestWithAStaleTokenIsRefused() {
        web.run(application -> {
            application.getBean(FenceGuard.class).raise(name, 8);
            var books = application.getBean(Books.class);

            inRequest(application, () -> assertThatThrownBy(() -> withToken(7, () -> books.write(() -> {})))
                    .isInstanceOf(StaleFencingTokenException.class));
        });
    }

    /** That would commit the work of the transaction too. */
    @Test
    void aTokenIsNotStoredOnTheConnectionOfATransactionThatMustRollBack() {
        web.withPropertyValues("spring.datasource.hikari.maximum-pool-size=2").run(application -> {
            var books = application.getBean(Books.class);
            Runnable doomed = () -> {
                assertThatThrownBy(() -> books.write(() -> {
                    throw new IllegalArgumentException("undone");
                })).hasMessage("undone");
                application.getBean(FenceGuard.class).raise(name + "-other", 7);
            };

            assertThatThrownBy(() -> withToken(7, () -> books.unfenced(doomed)))
                    .isInstanceOf(UnexpectedRollbackException.class);

            assertThat(committedTokens()).isEmpty();
        });
    }

    /** Spring's proxy of the request's entity manager denies that it is joined to a transaction. */
    @Test
    void norOnThatOfAWebRequestsTransaction() {
        web.withPropertyValues("spring.datasource.hikari.maximum-pool-size=2").run(application -> {
            var books = application.getBean(Books.class);
            Runnable undone = () -> books.write(() -> {
                application.getBean(FenceGuard.class).raise(name + "-other", 7);
                throw new IllegalArgumentException("undone");
            });

            inRequest(application, () -> assertThatThrownBy(() -> withToken(7, () -> books.unfenced(undone)))
                    .hasMessage("undone"));

            assertThat(committedTokens()).isEmpty();
        });
    }

    @Test
    void aNameThatIsReadWithJpaNeedsNoSecondConnection() {
        web.run(application -> {
            var books = application.getBean(Books.class);

            withToken(7, () -> books.suspending(() -> books.writeTo(() -> {
                read(application);
                return name;
            })));

            assertThat(committedTokens()).containsExactly(7L);
        });
    }

    @Test
    void norDoesATokenThatIsStoredByHandAfterAQuery() {
        web.run(application -> application.getBean(Books.class).suspending(() -> {
            read(application);
            application.getBean(FenceGuard.class).raise(name, 7);
        }));

        assertThat(committedTokens()).containsExactly(7L);
    }

    @Test
    void aNewTransactionDoesNotWaitForTheRowThatItsCallerHasLocked() {
        postgres.run(application -> {
            var books = application.getBean(Books.class);

            assertThatThrownBy(() -> withToken(7, () -> books.unfenced(() -> books.write(books::audit))))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("would wait for its own caller")
                    .hasMessageContaining("Put @Fenced");

            withToken(7, books::audit);
            assertThat(committedTokens()).containsExactly(7L);
        });
    }

    @Test
    void norDoesACallFromOutsideOfTheSuspendedTransaction() {
        postgres.run(application -> {
            var books = application.getBean(Books.class);
            Runnable outside = () -> books.write(() -> books.suspending(() -> books.write(() -> {})));

            assertThatThrownBy(() -> withToken(7, () -> books.unfenced(outside)))
                    .hasMessageContaining("would wait for its own caller");
        });
    }

    @Test
    void aNewTransactionCommitsIfTheOutermostMethodIsFenced() {
        postgres.run(application -> {
            var books = application.getBean(Books.class);

            withToken(7, () -> books.write(books::audit));

            assertThat(committedTokens()).containsExactly(7L);
        });
    }

    /** Otherwise its snapshot could be older than the last commit of the holder before. */
    @Test
    void aNewTransactionBeginsAfterItsTokenIsStoredAlsoInsideAnotherOne() {
        var withJpa = web.withPropertyValues("spring.datasource.hikari.maximum-pool-size=2");
        long token = 7;
        for (var runner : List.of(postgres, withJpa)) {
            long next = token++;
            runner.run(application -> {
                var books = application.getBean(Books.class);

                withToken(next, () -> books.unfenced(
                        () -> books.readAlone(() -> assertThat(committedTokens()).containsExactly(next))));
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "false, false"})
    void alsoInsideATransactionOfAnotherDatabase(boolean isReadOnly, boolean autoCommit) {
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        other.setReadOnly(isReadOnly);
        var one = postgres.withPropertyValues("spring.datasource.hikari.maximum-pool-size=1");
        one.withPropertyValues("spring.datasource.hikari.auto-commit=" + autoCommit).run(application -> {
            var books = application.getBean(Books.class);

            withToken(7, () -> other.executeWithoutResult(transaction -> {
                new JdbcTemplate(application.getBean(DataSource.class)).execute("select 1");
                books.write(() -> assertThat(committedTokens()).containsExactly(7L));
                assertThat(TransactionSynchronizationManager.isCurrentTransactionReadOnly()).isEqualTo(isReadOnly);
            }));
        });
    }

    /** Its listeners are those of the inner transaction, which makes no check since it is read-only. */
    @Test
    void aCallThatJoinsFromATransactionOfAnotherKindLocksItsRowAtOnce() {
        var producer = new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        var manager = new KafkaTransactionManager<>(new MockProducerFactory<>((id, prefix) -> producer, "shop-"));
        manager.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_ALWAYS);
        var inner = new TransactionTemplate(manager);
        inner.setReadOnly(true);
        postgres.run(application -> {
            var books = application.getBean(Books.class);
            application.getBean(FenceGuard.class).raise(name, 7);

            withToken(7, () -> books.unfenced(() -> {
                inner.executeWithoutResult(transaction -> books.write(() -> {}));
                assertThat(new JdbcTemplate(Postgres.shared())
                                .queryForList("select 1 from synod_fence where name = ? for update skip locked", name))
                        .isEmpty();
            }));
        });
    }

    /** Otherwise a later lock would be released before the commit, and listeners of the commit would not run. */
    @Test
    void aNameThatNeedsATransactionLeavesThatOfTheCallerActive() {
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        postgres.run(application -> withToken(7, () -> other.executeWithoutResult(transaction -> {
            var books = application.getBean(Books.class);

            books.writeTo(() -> {
                books.unfenced(() -> {});
                return name;
            });

            assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isTrue();
        })));
    }

    /** As a DataSource that sends read-only transactions to a standby, it asks the thread. */
    @Test
    void noTokenGoesToAStandbyInOrAfterAReadOnlyTransaction() {
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        other.setReadOnly(true);
        var guard = new FenceGuard(new DelegatingDataSource(Postgres.shared()) {
            @Override
            public Connection getConnection() throws SQLException {
                assertThat(TransactionSynchronizationManager.isCurrentTransactionReadOnly()).isFalse();
                return super.getConnection();
            }
        });

        postgres.run(application -> other.executeWithoutResult(transaction -> {
            guard.raise(name, 7);
            afterCompletion(() -> guard.raise(name, 8));
        }));

        assertThat(committedTokens()).containsExactly(8L);
    }

    /** Its entity manager is still bound to the thread, with a read-only connection. */
    @Test
    void aTokenIsStoredAfterAReadOnlyTransactionOfJpa() {
        web.withPropertyValues("spring.datasource.hikari.maximum-pool-size=2").run(application -> {
            var reading = new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
            reading.setReadOnly(true);

            withToken(7, () -> reading.executeWithoutResult(
                    transaction -> afterCompletion(application.getBean(Books.class)::audit)));

            assertThat(committedTokens()).containsExactly(7L);

            reading.executeWithoutResult(
                    transaction -> afterCompletion(() -> application.getBean(FenceGuard.class).raise(name, 8)));

            assertThat(committedTokens()).containsExactly(8L);
        });
    }

    private static void afterCompletion(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                work.run();
            }
        });
    }

    @Test
    void anEntityManagerThatHasNoConnectionYetTakesNoSecondOne() {
        web.run(application -> {
            var books = application.getBean(Books.class);

            inView(application, () -> withToken(7, () -> books.suspending(() -> {
                new JdbcTemplate(application.getBean(DataSource.class)).execute("select 1");
                books.write(() -> assertThat(committedTokens()).containsExactly(7L));
            })));
        });
    }

    @Test
    void aCallerWithoutATransactionThatHasReadSomethingNeedsNoSecondConnection() {
        postgres.withPropertyValues("spring.datasource.hikari.maximum-pool-size=1").run(application -> {
            var books = application.getBean(Books.class);

            withToken(7, () -> books.suspending(() -> {
                new JdbcTemplate(application.getBean(DataSource.class)).execute("select 1");
                books.write(() -> assertThat(committedTokens()).containsExactly(7L));
            }));
        });
    }

    @Test
    void aNewTransactionCommitsAfterTheCommitOfItsCaller() {
        postgres.run(application -> {
            var books = application.getBean(Books.class);
            var listener = new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    books.audit();
                }
            };

            withToken(7, () -> books.unfenced(() -> {
                TransactionSynchronizationManager.registerSynchronization(listener);
                books.write(() -> {});
            }));

            assertThat(committedTokens()).containsExactly(7L);
        });
    }

    @Test
    void aNewTransactionCommitsAfterARollbackToASavepointHasUnlockedTheRow() {
        postgres.run(application -> {
            var books = application.getBean(Books.class);

            withToken(7, () -> books.unfenced(() -> {
                assertThatThrownBy(books::failNested).hasMessage("undone");
                books.audit();
            }));

            assertThat(committedTokens()).containsExactly(7L);
        });
    }

    /** As with Spring Boot's default, {@code spring.jpa.open-in-view=true}: the request keeps its connection. */
    private static void inRequest(ApplicationContext application, Runnable work) {
        inView(application, () -> {
            read(application);
            work.run();
        });
    }

    private static void read(ApplicationContext application) {
        application.getBean(EntityManager.class).createNativeQuery("select 1").getSingleResult();
    }

    private static void inView(ApplicationContext application, Runnable work) {
        var view = new OpenEntityManagerInViewInterceptor();
        view.setEntityManagerFactory(application.getBean(EntityManagerFactory.class));
        var request = new ServletWebRequest(new MockHttpServletRequest());
        view.preHandle(request);
        try {
            work.run();
        } finally {
            view.afterCompletion(request, null);
        }
    }

    private void withToken(long token, Runnable work) {
        CurrentLease.with(new Scripted(name, token, true), () -> {
            work.run();
            return token;
        });
    }

    private List<Long> committedTokens() {
        return new JdbcTemplate(new DelegatingDataSource(Postgres.shared()))
                .query("select token from synod_fence where name = ?", (row, number) -> row.getLong(1), name);
    }

    static class Books {

        @Fenced("#{#row.get()}")
        @Transactional
        public void writeTo(Supplier<String> row) {}

        @Fenced
        @Transactional
        public void write(Runnable work) {
            work.run();
        }

        @Fenced
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void audit() {}

        @Fenced
        @Transactional(propagation = Propagation.REQUIRES_NEW, readOnly = true)
        public void readAlone(Runnable work) {
            work.run();
        }

        @Fenced
        @Transactional(propagation = Propagation.NESTED)
        public void failNested() {
            throw new IllegalArgumentException("undone");
        }

        @Transactional
        public void unfenced(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void suspending(Runnable work) {
            work.run();
        }
    }
}

package dev.synod.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.client.Locks;
import dev.synod.spring.adapter.SynodLockRegistry;
import dev.synod.spring.internal.jpa.Bank.Account;
import dev.synod.spring.internal.jpa.Bank.Booking;
import dev.synod.spring.internal.jpa.Bank.Customer;
import dev.synod.spring.internal.jpa.Bank.Debit;
import dev.synod.spring.internal.jpa.Bank.DebitKey;
import dev.synod.spring.internal.jpa.Bank.Legacy;
import dev.synod.spring.internal.jpa.Bank.Period;
import dev.synod.spring.internal.jpa.Bank.Savings;
import dev.synod.spring.internal.jpa.Bank.Scan;
import dev.synod.spring.internal.jpa.Bank.Tariff;
import dev.synod.spring.internal.jpa.Bank.Teller;
import dev.synod.spring.internal.jpa.Bank.Turnover;
import dev.synod.spring.internal.transaction.LocalLocks;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.LockModeType;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import javax.sql.rowset.serial.SerialBlob;
import javax.sql.rowset.serial.SerialClob;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.Version;
import org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.mockito.Mockito;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;

/** Does work under a lock read what the last holder has committed, whatever its thread has loaded before? */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class RefreshContract {

    private static final Duration WAIT = Duration.ofSeconds(30);

    private ConfigurableApplicationContext application;
    private EntityManager entities;
    private Teller teller;
    private Locks locks;

    /** Another process: it has connections of its own, and no part in the thread's transactions. */
    private JdbcTemplate other;

    /** The settings of the database. */
    abstract String[] database();

    @BeforeAll
    void start() {
        application = new SpringApplicationBuilder(Bank.class)
                .web(WebApplicationType.NONE)
                .properties(database())
                .properties(
                        "synod.client.start=lazy",
                        "synod.client.endpoints=http://localhost:1",
                        "synod.client.fence.initialize=always",
                        "spring.jpa.hibernate.ddl-auto=create-drop",
                        "spring.jpa.properties.hibernate.generate_statistics=true",
                        "spring.jpa.properties.hibernate.cache.use_query_cache=true",
                        "spring.jpa.properties.hibernate.cache.default_cache_concurrency_strategy=read-write",
                        "spring.jpa.properties.hibernate.cache.region.factory_class=" + Bank.LocalCache.class.getName())
                .run();
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory());
        teller = application.getBean(Teller.class);
        locks = application.getBean(Locks.class);
        other = new JdbcTemplate(new DelegatingDataSource(application.getBean(DataSource.class)));
    }

    @AfterAll
    void stop() {
        application.close();
    }

    @BeforeEach
    void open() {
        for (var table : ("synod_fence account_signers account_branches account_history booking card savings account"
                + " debit customer turnover tariff legacy scan").split(" ", -1)) {
            other.update("delete from " + table);
        }
        other.update("insert into customer (id, name) values (1, 'Ada'), (2, 'Bob')");
        other.update("insert into account (id, version, balance, customer_id, city)"
                + " values (1, 0, 0, 1, 'Oslo'), (2, 0, 0, 1, 'Oslo')");
    }

    @AfterEach
    void noLockIsLeft() {
        assertThat(application.getBean(LocalLocks.class).isAnyHeld()).isFalse();
    }

    @Test
    void eachKindOfLockSeesTheLastCreditInARequestAndInATransaction() {
        var registry = application.getBean(SynodLockRegistry.class);
        List<Consumer<Runnable>> kinds = List.of(
                teller::locked,
                teller::fenced,
                work -> teller.lockedOtherwise(() -> teller.locked(work)),
                work -> with(locks.acquire("account", WAIT)::close, work),
                work -> with(locks.tryAcquireAll(new TreeSet<>(List.of("a", "b")), WAIT).orElseThrow()::close, work),
                work -> {
                    registry.obtain("account").lock();
                    with(registry.obtain("account")::unlock, work);
                });
        for (var lock : kinds) {
            for (var scope : List.<Consumer<Runnable>>of(this::inRequest, this::inTransaction)) {
                long before = balance();
                scope.accept(() -> {
                    var account = account();
                    creditElsewhere();
                    lock.accept(() -> account().balance++);
                    inTransaction(() -> account.balance++); // it is still attached
                });
                assertThat(balance()).isEqualTo(before + 3);
            }
        }
    }

    /** 100 + 500 - 10 must not become 90. */
    @Test
    void whatWasComputedFromAnOldVersionIsRejectedAfterEachKindOfLock() {
        List<Consumer<Runnable>> kinds = List.of(
                teller::locked,
                teller::fenced,
                work -> teller.lockedOtherwise(() -> teller.locked(work)),
                work -> with(locks.acquire("account", WAIT)::close, work));
        for (var lock : kinds) {
            for (var scope : List.<Consumer<Runnable>>of(this::inRequest, this::inTransaction)) {
                other.update("update account set balance = 100");
                assertThatThrownBy(() -> scope.accept(() -> {
                    var account = account();
                    long version = account.version;
                    long rest = account.balance - 10;
                    other.update("update account set balance = balance + 500, version = version + 1");
                    lock.accept(() -> assertThat(List.of(account.balance, account.version))
                            .containsExactly(600L, version));
                    inTransaction(() -> account.balance = rest);
                })).isInstanceOf(OptimisticLockingFailureException.class);
                assertThat(balance()).isEqualTo(600);
            }
        }
    }

    @Test
    void anEntityWithAnOldVersionCanBeReadButNotRemoved() {
        inTransaction(() -> {
            account();
            raiseVersionElsewhere();
            teller.locked(() -> entities.find(Account.class, 2L).balance = account().twice);
        });
        assertThat(other.queryForList("select balance from account order by id", Long.class)).containsExactly(1L, 2L);

        assertThatThrownBy(() -> inTransaction(() -> {
            account();
            raiseVersionElsewhere();
            teller.locked(() -> entities.remove(account()));
        })).isInstanceOf(OptimisticLockingFailureException.class);
    }

    @Test
    void aMethodThatAsksForNewVersionsGetsThemAlsoAfterOneThatDidNot() {
        for (var before : List.<Consumer<Runnable>>of(teller::lockedOtherwise, teller::fenced)) {
            inTransaction(() -> {
                account();
                raiseVersionElsewhere();
                before.accept(() -> {});
                teller.withNewVersions(() -> account().balance++);
            });
        }
        assertThat(balance()).isEqualTo(4);
    }

    @Test
    void anotherLockInsideSuchAMethodKeepsTheVersions() {
        assertThatThrownBy(() -> inTransaction(() -> teller.withNewVersions(() -> {
            account();
            raiseVersionElsewhere();
            teller.lockedOtherwise(() -> account().balance = -1);
        }))).isInstanceOf(OptimisticLockingFailureException.class);
    }

    @Test
    void anOptimisticLockKeepsItsVersionWhateverTheMethodAsksFor() {
        for (var mode : List.of(LockModeType.OPTIMISTIC, LockModeType.OPTIMISTIC_FORCE_INCREMENT)) {
            for (var lock : List.<Consumer<Runnable>>of(teller::locked, teller::withNewVersions)) {
                assertThatThrownBy(() -> inTransaction(() -> {
                    entities.find(Account.class, 1L, mode);
                    raiseVersionElsewhere();
                    lock.accept(() -> {});
                })).isInstanceOf(OptimisticLockingFailureException.class);
            }
        }
    }

    @Test
    void aRefreshForcesNoSecondIncrement() {
        inTransaction(() -> {
            entities.find(Account.class, 1L, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            creditElsewhere();
            teller.locked(() -> {});
        });
        assertThat(other.queryForList("select version from account where id = 1", Long.class)).containsExactly(1L);
    }

    @Test
    void anEntityWhoseColumnsAreItsVersionIsAConflictUnlessTheMethodAsksForNewVersions() {
        other.update("insert into legacy (id, cents) values (1, 0)");
        Consumer<Consumer<Runnable>> credit = lock -> inTransaction(() -> {
            var legacy = entities.find(Legacy.class, 1L);
            other.update("update legacy set cents = cents + 1");
            lock.accept(() -> legacy.cents++);
        });
        assertThatThrownBy(() -> credit.accept(teller::locked))
                .isInstanceOf(OptimisticLockingFailureException.class)
                .hasMessageContaining("refreshVersions = true");
        credit.accept(teller::withNewVersions);
        assertThat(other.queryForList("select cents from legacy", Long.class)).containsExactly(3L);
    }

    /** No later release exists, so this one is given its number. */
    @Test
    void aLaterHibernateIsRefusedIfItHasLoadedEntities() {
        try (var version = Mockito.mockStatic(Version.class)) {
            version.when(Version::getVersionString).thenReturn("8.0.0.Final");
            teller.fenced(() -> account().balance++);
            inRequest(() -> {
                account();
                assertThatThrownBy(() -> teller.locked(() -> {}))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContainingAll("Hibernate 8.0.0.Final", "refresh = false");
                teller.withoutData(() -> {});
            });
        }
    }

    private void with(Runnable unlock, Runnable work) {
        try {
            inTransaction(work);
        } finally {
            unlock.run();
        }
    }

    @Test
    void whatWasLoadedUnderAnEarlierGrantIsRefreshedAtTheNext() {
        inRequest(() -> {
            teller.fenced(() -> account().balance++);
            creditElsewhere();
            teller.fenced(() -> account().balance++);
        });
        assertThat(balance()).isEqualTo(3);
    }

    /** A holder that was paused can commit until the next one has stored its token. */
    @Test
    void whatWasLoadedUnderTheLockButBeforeItsTokenWasStoredIsRefreshed() {
        inRequest(() -> teller.lockedOtherwise(() -> {
            account();
            creditElsewhere();
            teller.onlyFenced(() -> account().balance++);
        }));
        assertThat(balance()).isEqualTo(2);
    }

    @Test
    void aCallThatSharesTheLockOfANewTransactionRefreshesThatOfTheCaller() {
        inTransaction(() -> {
            account();
            teller.alone(() -> account().balance++);
            teller.withNewVersions(() -> account().balance++);
        });
        assertThat(balance()).isEqualTo(2);
    }

    @Test
    void eachTypeTakesOneQueryAndALockThatIsEnteredAgainNone() {
        addAccounts(300);
        inRequest(() -> {
            var accounts = accounts();
            accounts.forEach(account -> Hibernate.initialize(account.history));
            Hibernate.initialize(account().customer);
            other.update("update account set balance = 5");
            other.update("insert into account_history (account_id, history_order, history)"
                    + " select id, 0, 'paid' from account");
            var statistics = factory().unwrap(SessionFactory.class).getStatistics();
            statistics.clear();

            teller.fenced(() -> teller.fenced(() -> teller.locked(
                    () -> assertThat(statistics.getPrepareStatementCount()).isEqualTo(3))));

            assertThat(accounts).hasSize(300).allSatisfy(account -> {
                assertThat(account.balance).isEqualTo(5);
                assertThat(account.history).containsExactly("paid");
                assertThat(Hibernate.isInitialized(account.bookings)).isFalse();
            });
        });
    }

    @Test
    void attributesAssociationsAndProxiesAreRefreshedInPlace() {
        other.update("insert into savings (id, rate) values (1, 2)");
        other.update("update account set note = 'new'");
        inRequest(() -> {
            var account = (Savings) account();
            var address = account.address;
            var proxy = account.customer;
            assertThat(proxy.name()).isEqualTo("Ada");
            other.update("update account set balance = 4, city = 'Rome', note = 'old', customer_id = 2 where id = 1");
            other.update("update savings set rate = 3");
            other.update("update customer set name = 'Ann' where id = 1");
            other.update("insert into card (id, account_id) values (9, 1)");

            teller.locked(() -> {});

            assertThat(List.of(account.rate, account.twice, account.card.id)).containsExactly(3L, 8L, 9L);
            assertThat(List.of(address.city, account.note.text, proxy.name(), account.customer.name()))
                    .containsExactly("Rome", "old", "Ann", "Bob");
            assertThat(account.card.account).isSameAs(account);
            assertThat(entities.contains(account.card)).isTrue();
        });
    }

    @Test
    void entitiesWithCompositeIdsAreRefreshed() {
        other.update("insert into turnover (account, quarter, cents) values (1, 1, 0), (1, 2, 0)");
        other.update("insert into debit (customer_id, serial, cents) values (1, 1, 0), (2, 1, 0)");
        Runnable raise = () -> {
            for (int i = 1; i <= 2; i++) {
                entities.find(Turnover.class, new Period(1, i)).cents++;
                entities.find(Debit.class, new DebitKey(i, 1)).cents++;
            }
        };
        inRequest(() -> {
            teller.locked(raise);
            other.update("update turnover set cents = 5");
            other.update("update debit set cents = 5");
            teller.locked(raise);
        });
        assertThat(other.queryForList("select cents from turnover union all select cents from debit", Long.class))
                .containsExactly(6L, 6L, 6L, 6L);
    }

    @Test
    void collectionsStayTheSameObjectsAndCanBeChangedAfterwards() {
        other.update("insert into booking (account_id, cents) values (1, 1), (1, 2)");
        other.update("insert into account_signers (account_id, signers_id) values (1, 1)");
        inRequest(() -> {
            var account = account();
            var bookings = account.bookings;
            var signers = account.signers;
            List.of(signers, account.branches).forEach(Hibernate::initialize);
            var loop = bookings.iterator();
            other.update("delete from booking where cents = 1");
            other.update("insert into booking (account_id, cents) values (1, 3), (1, 4)");
            other.update("update account_signers set signers_id = 2");
            other.update("insert into account_branches (account_id, branches_key, city) values (1, 'main', 'Bern')");

            teller.locked(() -> {
                assertThat(bookings).extracting(booking -> booking.cents).containsExactlyInAnyOrder(2L, 3L, 4L);
                assertThat(signers).extracting(Customer::name).containsExactly("Bob");
                assertThat(account.branches.get("main")).extracting("city").isEqualTo("Bern");
                bookings.removeIf(booking -> booking.cents == 3);
                signers.add(entities.find(Customer.class, 1L));
            });

            assertThat(loop.next()).isNotNull();
        });
        assertThat(other.queryForList("select cents from booking", Long.class)).containsExactlyInAnyOrder(2L, 4L);
        assertThat(other.queryForList("select signers_id from account_signers", Long.class)).hasSize(2);
    }

    @Test
    void aFilteredCollectionStaysFiltered() {
        inRequest(() -> {
            entities.unwrap(Session.class).enableFilter("large").setParameter("least", 5L);
            Hibernate.initialize(account().bookings);
            other.update("insert into booking (account_id, cents) values (1, 1), (1, 7)");
            teller.locked(() -> assertThat(account().bookings).extracting("cents").containsExactly(7L));
        });
    }

    @Test
    void aDeletedRowIsNotFoundAndAChangeToItsEntityFails() {
        inRequest(() -> {
            var customer = entities.find(Customer.class, 2L);
            other.update("delete from customer where id = 2");

            teller.locked(() -> assertThat(entities.find(Customer.class, 2L)).isNull());

            assertThatThrownBy(() -> teller.locked(() -> customer.name = "Ben"))
                    .isInstanceOf(OptimisticLockingFailureException.class);
        });
    }

    @Test
    void aDeletedRowDoesNotComeBackByACascade() {
        other.update("insert into booking (account_id, cents) values (2, 1)");
        inRequest(() -> {
            Hibernate.initialize(entities.find(Account.class, 2L).bookings);
            other.update("delete from booking");
            other.update("delete from account where id = 2");
            teller.locked(() -> assertThat(entities.find(Account.class, 2L)).isNull());
        });
        assertThat(other.queryForList("select id from booking", Long.class)).isEmpty();
    }

    @Test
    void unflushedChangesAreKeptWhileTheirOwnerIsRefreshed() {
        other.update("insert into booking (account_id, cents) values (1, 1)");
        inTransaction(() -> {
            account().bookings.get(0).cents = 9;
            creditElsewhere();
            teller.locked(() -> account().balance++);
        });
        assertThat(balance()).isEqualTo(2);
        assertThat(other.queryForList("select cents from booking", Long.class)).containsExactly(9L);
    }

    @Test
    void whatTheCallerHasWrittenItselfIsNoConflict() {
        other.update("update account set note = 'new'");
        inTransaction(() -> {
            var account = account();
            account.opened = Instant.parse("2030-01-01T00:00:00.123456789Z");
            account.fee = new BigDecimal("1.2345");
            entities.flush();
            account.balance = 7;
            var booking = new Booking();
            booking.account = account;
            Hibernate.initialize(account.bookings);
            entities.persist(booking);
            account.bookings.add(booking);
            var unflushed = new Customer();
            unflushed.id = 3;
            entities.persist(unflushed);
            account.customer = unflushed;

            teller.fenced(() -> account().balance++);
        });
        assertThat(balance()).isEqualTo(8);
    }

    @Test
    void aLargeObjectIsNoConflictAndIsNotWrittenBack() throws SQLException {
        var first = new Scan();
        first.image = new SerialBlob(new byte[1]);
        first.words = new SerialClob("old".toCharArray());
        var larger = new SerialBlob(new byte[2]);
        inTransaction(() -> entities.persist(first));

        inTransaction(() -> {
            var scan = entities.find(Scan.class, first.id);
            scan.title = "mine";
            teller.alone(() -> entities.find(Scan.class, first.id).image = larger);
            teller.locked(() -> {});
        });

        inTransaction(() -> assertThat(entities.find(Scan.class, first.id)).satisfies(scan -> {
            assertThat(scan.title).isEqualTo("mine");
            assertThat(scan.image.length()).isEqualTo(2);
        }));
    }

    @Test
    void unflushedChangesToWhatHasChangedTooFailTheCallBeforeItBegins() {
        List<Consumer<Account>> changes = List.of(
                account -> account.balance = -1,
                account -> account.address.city = "Rome",
                account -> account.history.add("closed"),
                account -> account.signers = new HashSet<>(List.of(entities.find(Customer.class, 1L))),
                entities::remove);
        for (var change : changes) {
            assertConflict(change, this::creditElsewhere);
        }
        assertConflict(
                account -> account.history.add("closed"),
                () -> other.update("insert into account_history (account_id, history_order, history)"
                        + " values (1, 0, 'paid')"));
        assertThat(balance()).isEqualTo(changes.size());
    }

    private void assertConflict(Consumer<Account> change, Runnable elsewhere) {
        var calls = new ArrayList<String>();
        assertThatThrownBy(() -> inTransaction(() -> {
            Hibernate.initialize(account().signers);
            change.accept(account());
            elsewhere.run();
            teller.locked(() -> calls.add("begun"));
        })).isInstanceOf(OptimisticLockingFailureException.class).hasMessageContaining("Change it under the lock");
        assertThat(calls).isEmpty();
    }

    @Test
    void aReadOnlyTransactionIsRefreshedToo() {
        var reading = transactions(TransactionDefinition.ISOLATION_READ_COMMITTED);
        reading.setReadOnly(true);
        reading.executeWithoutResult(status -> {
            Hibernate.initialize(account().bookings);
            creditElsewhere();
            other.update("insert into booking (account_id, cents) values (1, 1)");
            teller.locked(() -> {
                assertThat(account().balance).isOne();
                assertThat(account().bookings).hasSize(1);
            });
        });
    }

    @Test
    void theSecondLevelCacheIsBypassedUnderALockOnly() {
        other.update("insert into tariff (id, cents) values (1, 0)");
        Runnable readsSeven = () -> {
            assertThat(cachedQuery()).isEqualTo(7);
            assertThat(entities.find(Tariff.class, 1L).cents).isEqualTo(7);
        };
        Runnable loadsSeven = () -> assertThat(tariffsByIds()).extracting(tariff -> tariff.cents).containsOnly(7L);
        List<Runnable> calls = List.of(
                () -> teller.locked(loadsSeven),
                () -> inRequest(() -> teller.locked(loadsSeven)),
                () -> teller.locked(readsSeven),
                () -> teller.lockedOtherwise(readsSeven),
                () -> inRequest(() -> teller.locked(readsSeven)));
        for (var call : calls) {
            other.update("update tariff set cents = 0");
            factory().unwrap(SessionFactory.class).getCache().evictAllRegions();
            entities.find(Tariff.class, 1L);
            cachedQuery();
            other.update("update tariff set cents = 7");
            assertThat(List.of(entities.find(Tariff.class, 1L).cents, cachedQuery())).containsOnly(0L);
            call.run();
        }
    }

    @SuppressWarnings("removal") // applications still call it
    private List<Tariff> tariffsByIds() {
        return entities.unwrap(Session.class).byMultipleIds(Tariff.class).multiLoad(List.of(1L));
    }

    private long cachedQuery() {
        return entities.createQuery("select cents from Tariff", Long.class)
                .setHint("org.hibernate.cacheable", true)
                .getSingleResult();
    }

    @Test
    void theEntityManagersOfSeveralFactoriesAreRefreshed() {
        var second = new LocalContainerEntityManagerFactoryBean();
        second.setDataSource(other.getDataSource());
        second.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        second.setPackagesToScan(Bank.class.getPackageName());
        second.getJpaPropertyMap()
                .put("hibernate.physical_naming_strategy", PhysicalNamingStrategySnakeCaseImpl.class);
        second.afterPropertiesSet();
        try (var factory = Objects.requireNonNull(second.getObject())) {
            inRequest(() -> inRequest(factory, () -> {
                var customers = List.of(
                        entities.find(Customer.class, 1L),
                        SharedEntityManagerCreator.createSharedEntityManager(factory).find(Customer.class, 1L));
                other.update("update customer set name = 'Ann'");
                teller.locked(() -> assertThat(customers).extracting(Customer::name).containsOnly("Ann"));
            }));
        }
    }

    @Test
    void tooManyEntitiesAreRefusedUnlessTheLockProtectsNoData() {
        addAccounts(EntityRefresh.MOST + 1);
        inRequest(() -> {
            accounts();
            assertThatThrownBy(() -> locks.acquire("account", WAIT))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("1001 entities", "at most 1000", "clear()", "refresh = false");
            teller.withoutData(() -> {});
        });
    }

    @Test
    void aSnapshotFromBeforeTheLockIsRefusedAndEachRemedyWorks() {
        var repeatable = transactions(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        for (var lock : List.<Consumer<Runnable>>of(teller::locked, work -> locks.acquire("account", WAIT))) {
            assertThatThrownBy(() -> repeatable.executeWithoutResult(status -> {
                entities.createQuery("select count(*) from Account").getSingleResult();
                lock.accept(() -> account().balance = -1);
            })).isInstanceOf(IllegalStateException.class).hasMessageContainingAll("REQUIRES_NEW", "READ COMMITTED");
        }
        repeatable.executeWithoutResult(status -> {
            account();
            creditElsewhere();
            teller.withoutData(() -> {});
            teller.alone(() -> account().balance++);
        });
        assertThat(balance()).isEqualTo(2);
    }

    @Test
    void aLockBeforeTheFirstStatementIsAllowedAndCanBeEnteredAgain() {
        transactions(TransactionDefinition.ISOLATION_REPEATABLE_READ).executeWithoutResult(status -> {
            creditElsewhere();
            teller.fenced(() -> account().balance++);
            teller.locked(() -> account().balance++);
        });
        assertThat(balance()).isEqualTo(3);
    }

    @Test
    void aWaiterHasNoConnection() {
        var pool = application.getBean(HikariDataSource.class);
        List<Consumer<Runnable>> scopes = List.of(
                this::inRequest, teller::supporting, work -> inRequest(() -> teller.supporting(work)));
        for (var scope : scopes) {
            var hasRead = new CompletableFuture<Integer>();
            CompletableFuture<Void> waiter;
            var held = locks.acquire("account", WAIT);
            try (held) {
                waiter = CompletableFuture.runAsync(() -> scope.accept(() -> {
                    account();
                    hasRead.complete(pool.getHikariPoolMXBean().getActiveConnections());
                    teller.fenced(() -> account().balance++);
                }));
                assertThat(hasRead.join()).isOne();
                await().atMost(Duration.ofSeconds(4))
                        .until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
            }
            waiter.join();
        }
        assertThat(balance()).isEqualTo(scopes.size());
    }

    @Test
    void aWaiterKeepsTheConnectionOfAnOpenStream() {
        inRequest(() -> {
            try (var ids = entities.createQuery("select id from Account", Long.class).getResultStream()) {
                assertThat(ids.map(id -> {
                    teller.lockedOtherwise(() -> {});
                    return id;
                })).hasSize(2);
            }
        });
    }

    private EntityManagerFactory factory() {
        return application.getBean(EntityManagerFactory.class);
    }

    private Account account() {
        return entities.find(Account.class, 1L);
    }

    private List<Account> accounts() {
        return entities.createQuery("from Account a left join fetch a.card", Account.class).getResultList();
    }

    private void addAccounts(int total) {
        other.update("insert into account (id, version, balance) values "
                + String.join(", ", LongStream.rangeClosed(3, total).mapToObj(id -> "(" + id + ", 0, 0)").toList()));
    }

    private long balance() {
        return other.queryForList("select balance from account where id = 1", Long.class).get(0);
    }

    /** Leaves the version alone, as if the entity had none. */
    private void creditElsewhere() {
        other.update("update account set balance = balance + 1 where id = 1");
    }

    private void raiseVersionElsewhere() {
        other.update("update account set balance = balance + 1, version = version + 1 where id = 1");
    }

    private TransactionTemplate transactions(int isolation) {
        var transactions = new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
        transactions.setIsolationLevel(isolation);
        return transactions;
    }

    private void inTransaction(Runnable work) {
        transactions(TransactionDefinition.ISOLATION_READ_COMMITTED).executeWithoutResult(status -> work.run());
    }

    private void inRequest(Runnable work) {
        inRequest(factory(), work);
    }

    /** As with Spring Boot's default, {@code spring.jpa.open-in-view=true}. */
    private static void inRequest(EntityManagerFactory factory, Runnable work) {
        var view = new OpenEntityManagerInViewInterceptor();
        view.setEntityManagerFactory(factory);
        var request = new ServletWebRequest(new MockHttpServletRequest());
        view.preHandle(request);
        try {
            work.run();
        } finally {
            view.afterCompletion(request, null);
        }
    }
}

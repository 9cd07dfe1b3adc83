package dev.synod.spring.internal.jpa;

import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.adapter.SynodAdapterAutoConfiguration;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodFenceAutoConfiguration;
import dev.synod.spring.internal.transaction.LocalLocks;
import dev.synod.spring.internal.transaction.TransactionalLocks;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Cacheable;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.PostLoad;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.sql.Blob;
import java.sql.Clob;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.OptimisticLockType;
import org.hibernate.annotations.OptimisticLocking;
import org.hibernate.annotations.ParamDef;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.spi.support.DomainDataStorageAccess;
import org.hibernate.cache.spi.support.RegionFactoryTemplate;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** An application with the mappings that applications have. Hibernate fills the entities' fields. */
@Configuration(proxyBeanMethods = false)
@EntityScan(basePackageClasses = Bank.class)
@ImportAutoConfiguration({
    AopAutoConfiguration.class,
    DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class,
    TransactionAutoConfiguration.class,
    SynodAutoConfiguration.class,
    SynodFenceAutoConfiguration.class,
    SynodAdapterAutoConfiguration.class
})
@SuppressWarnings("NullAway.Init")
class Bank {

    @Bean
    LocalLocks cluster() {
        return new LocalLocks();
    }

    @Bean
    @Primary
    Locks locks(LocalLocks cluster) {
        return TransactionalLocks.of(cluster);
    }

    @Bean
    Teller teller() {
        return new Teller();
    }

    static class Teller {

        @DistributedLock("account")
        @Transactional
        public void locked(Runnable work) {
            work.run();
        }

        @DistributedLock("account")
        @Transactional
        @Fenced
        public void fenced(Runnable work) {
            work.run();
        }

        @DistributedLock(name = "account", refreshVersions = true)
        @Transactional
        @Fenced
        public void withNewVersions(Runnable work) {
            work.run();
        }

        @Transactional
        @Fenced
        public void onlyFenced(Runnable work) {
            work.run();
        }

        @DistributedLock("other")
        public void lockedOtherwise(Runnable work) {
            work.run();
        }

        @DistributedLock("account")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void alone(Runnable work) {
            work.run();
        }

        @DistributedLock(name = "account", refresh = false)
        public void withoutData(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.SUPPORTS)
        public void supporting(Runnable work) {
            work.run();
        }
    }

    @Entity(name = "Account")
    @Inheritance(strategy = InheritanceType.JOINED)
    @FilterDef(name = "large", parameters = @ParamDef(name = "least", type = Long.class))
    static class Account {
        @Id long id;
        @Version long version;
        long balance;
        Address address;
        Instant opened;
        transient long twice;

        @Column(precision = 10, scale = 2)
        BigDecimal fee;

        @Convert(converter = Notes.class)
        Note note;

        @ManyToOne(fetch = FetchType.LAZY)
        Customer customer;

        @OneToOne(mappedBy = "account")
        Card card;

        @OneToMany(mappedBy = "account", cascade = CascadeType.ALL, orphanRemoval = true)
        @Filter(name = "large", condition = "cents >= :least")
        List<Booking> bookings = new ArrayList<>();

        @ManyToMany
        Set<Customer> signers = new HashSet<>();

        @ElementCollection
        Map<String, Address> branches = new HashMap<>();

        @ElementCollection
        @OrderColumn
        List<String> history = new ArrayList<>();

        @PostLoad
        void derive() {
            twice = 2 * balance;
        }
    }

    @Entity(name = "Savings")
    static class Savings extends Account {
        long rate;
    }

    @Entity(name = "Customer")
    static class Customer {
        @Id long id;
        String name;

        String name() {
            return name;
        }
    }

    @Entity(name = "Card")
    static class Card {
        @Id long id;
        @OneToOne Account account;
    }

    @Entity(name = "Booking")
    static class Booking {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @ManyToOne Account account;
        long cents;
    }

    @Entity(name = "Turnover")
    static class Turnover {
        @EmbeddedId Period period;
        long cents;
    }

    @Entity(name = "Debit")
    @IdClass(DebitKey.class)
    static class Debit {
        @Id @ManyToOne Customer customer;
        @Id long serial;
        long cents;
    }

    @Entity(name = "Tariff")
    @Cacheable
    static class Tariff {
        @Id long id;
        long cents;
    }

    @Entity(name = "Legacy")
    @DynamicUpdate
    @OptimisticLocking(type = OptimisticLockType.ALL)
    static class Legacy {
        @Id long id;
        long cents;
    }

    @Entity(name = "Scan")
    static class Scan {
        @Id long id;
        String title;
        @Lob Blob image;
        @Lob Clob words;
    }

    record DebitKey(long customer, long serial) {}

    @Embeddable
    record Period(long account, int quarter) {}

    @Embeddable
    static class Address {
        String city;
    }

    /** Has no {@code equals}, so Hibernate always takes it for changed. */
    static class Note {
        String text;
    }

    static class Notes implements AttributeConverter<Note, String> {

        @Override
        public @Nullable String convertToDatabaseColumn(@Nullable Note note) {
            return note == null ? null : note.text;
        }

        @Override
        public @Nullable Note convertToEntityAttribute(@Nullable String text) {
            if (text == null) {
                return null;
            }
            var note = new Note();
            note.text = text;
            return note;
        }
    }

    /** A second-level cache in this process alone. */
    @SuppressWarnings("serial")
    public static class LocalCache extends RegionFactoryTemplate {

        @Override
        protected DomainDataStorageAccess createDomainDataStorageAccess(
                DomainDataRegionConfig region, DomainDataRegionBuildingContext context) {
            return new Region(new ConcurrentHashMap<>());
        }

        @Override
        protected StorageAccess createQueryResultsRegionStorageAccess(String name, SessionFactoryImplementor factory) {
            return new Region(new ConcurrentHashMap<>());
        }

        @Override
        protected StorageAccess createTimestampsRegionStorageAccess(String name, SessionFactoryImplementor factory) {
            return new Region(new ConcurrentHashMap<>());
        }

        @Override
        protected void prepareForUse(SessionFactoryOptions options, Map<String, Object> settings) {}

        @Override
        protected void releaseFromUse() {}
    }

    private record Region(Map<Object, Object> entries) implements DomainDataStorageAccess {

        @Override
        public @Nullable Object getFromCache(Object key, SharedSessionContractImplementor session) {
            return entries.get(key);
        }

        @Override
        public void putIntoCache(Object key, Object value, SharedSessionContractImplementor session) {
            entries.put(key, value);
        }

        @Override
        public boolean contains(Object key) {
            return entries.containsKey(key);
        }

        @Override
        public void evictData() {
            entries.clear();
        }

        @Override
        public void evictData(Object key) {
            entries.remove(key);
        }

        @Override
        public void release() {}
    }
}

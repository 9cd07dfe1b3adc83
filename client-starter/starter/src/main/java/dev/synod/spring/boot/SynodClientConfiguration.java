package dev.synod.spring.boot;

import dev.synod.api.internal.host.LocalHost;
import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.Partitions;
import dev.synod.client.Runs;
import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.Naming;
import dev.synod.client.internal.SessionElections;
import dev.synod.client.internal.SessionEvents;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.internal.SessionNames;
import dev.synod.client.internal.SessionPartitions;
import dev.synod.client.internal.SessionRuns;
import dev.synod.client.internal.Timers;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.client.rest.TraceHeader;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodProperties.Mode;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.job.RenamedJobs;
import dev.synod.spring.internal.operator.Operators;
import dev.synod.spring.internal.operator.ProblemMonitor;
import dev.synod.spring.internal.transaction.LockUse;
import dev.synod.spring.internal.transaction.TransactionalLocks;
import dev.synod.spring.internal.wiring.ClientExecutors;
import dev.synod.spring.internal.wiring.DatabaseMode;
import dev.synod.spring.internal.wiring.ElectionUser;
import dev.synod.spring.internal.wiring.LifecycleAdvisor;
import dev.synod.spring.json.ApplicationJson;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.util.RawValue;

/**
 * Configures the client, its session, and what belongs to the session. An application can replace each bean by its own.
 */
@Configuration(proxyBeanMethods = false)
@ImportRuntimeHints(NativeHints.class)
class SynodClientConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(SynodClientConfiguration.class);

    @Bean
    @ConditionalOnMissingBean
    ClientExecutors synodClientThreads(Timers timers) {
        return ClientExecutors.daemons(timers);
    }

    @Bean
    @ConditionalOnMissingBean(Timers.class)
    MachineTimers synodTimers() {
        return new MachineTimers();
    }

    @Bean
    @ConditionalOnMissingBean
    SynodClient synodClient(SynodProperties settings, ApplicationContext context, DefaultListableBeanFactory beans) {
        return switch (ChosenMode.of(context)) {
            case EMBEDDED -> embedded(context, beans);
            case DATABASE -> inDatabase(context, () -> overRest(settings, beans));
            case SIDECAR, DISABLED -> overRest(settings, beans);
        };
    }

    private static SynodClient embedded(ApplicationContext context, DefaultListableBeanFactory beans) {
        LoneInstance.refuseOnCloudPlatform(
                context,
                "synod.client.mode is embedded",
                "Run a Synod cluster, set synod.client.endpoints, and remove synod.client.mode.");
        var client = EmbeddedEngine.connect(beans);
        if (ChosenMode.isNamed(context)) {
            LOG.warn("synod.client.mode is embedded: this process has a cluster of its own, in memory, for development"
                    + " and tests only");
        } else {
            LOG.info("this test context has a Synod cluster of its own, in memory. synod.client.mode names another");
        }
        return client;
    }

    private static SynodClient inDatabase(ApplicationContext context, Supplier<SynodClient> cluster) {
        var database = context.getBeanProvider(DatabaseMode.class).getIfAvailable(() -> {
            throw new InvalidSettingException(
                    "synod.client.mode is database, but the starter for that is missing",
                    "Add the dependency dev.synod:synod-spring-boot-starter-database, which needs Java 21.");
        });
        var remedy = "Set spring.datasource.url to a database that all instances share.";
        switch (database.reach()) {
            case PROCESS -> {
                LoneInstance.refuseOnCloudPlatform(context, "Synod's database is in this process's memory", remedy);
                LOG.warn("Synod's database is in memory: this process has a cluster of its own, for development and"
                        + " tests only. {}", remedy);
            }
            case MACHINE -> {
                LoneInstance.refuseInContainer(context, "Synod's database is an H2 file", remedy);
                LOG.info("Synod's database is an H2 file: only the instances on this machine that open the same file"
                        + " share locks, jobs and events");
            }
            case NETWORK -> LOG.info(
                    "synod.client.mode is database: all instances with this database share locks, jobs and events");
        }
        return database.connect(cluster);
    }

    private static SynodClient overRest(SynodProperties settings, BeanFactory beans) {
        var access = CredentialSettings.of(settings, () -> beans.getBean(SslBundles.class));
        // Looked up at the first request: a tracer needs beans that are created later.
        var trace = SingletonSupplier.of(
                () -> beans.getBeanProvider(TraceHeader.class).getIfAvailable(() -> TraceHeader.NONE));
        return new RestSynodClient(RestSettings.of(details(beans).endpoints())
                .withAccess(access)
                .withTrace(() -> trace.obtain().current()));
    }

    /** Several are not joined: they may be different clusters, each of which would elect a leader. */
    private static SynodConnectionDetails details(BeanFactory beans) {
        try {
            return beans.getBean(SynodConnectionDetails.class);
        } catch (NoUniqueBeanDefinitionException several) {
            throw new InvalidSettingException(
                    "containers or Docker Compose provide several coordinators: " + several.getBeanNamesFound(),
                    "In the compose file, give all but one the label org.springframework.boot.ignore. To use all nodes"
                            + " of one cluster, give each that label, and set synod.client.endpoints.");
        }
    }

    @Bean
    @ConditionalOnMissingBean(SynodSession.class)
    SessionKeeper synodSession(
            SynodClient client, Timers timers, ClientExecutors threads, ApplicationContext context) {
        var settings = context.getBean(SynodProperties.class);
        var process = HostProcessName.of(settings, context.getEnvironment());
        var keeper = new SessionKeeper(
                client,
                timers,
                threads.executor(),
                SessionSettings.of(process, settings.ttl()).starting(settings.start(), settings.startTimeout()));
        keeper.onChange(state -> context.publishEvent(new SessionStateEvent(state)));
        // Work may outlive the context, and its session needs keep-alives. The threads are daemons.
        threads.closeBy(keeper::afterWork);
        if (timers instanceof MachineTimers own) {
            own.closeBy(keeper::afterWork);
        }
        context.getBeanProvider(DatabaseMode.class).ifAvailable(database -> database.serve(keeper));
        return keeper;
    }

    @Bean
    @ConditionalOnBean(SessionKeeper.class)
    SessionLifecycle synodSessionLifecycle(
            SynodAdvisors advice,
            SynodProperties settings,
            SessionKeeper keeper,
            ConfigurableApplicationContext context) {
        Supplier<List<URI>> endpoints = () -> context.getBean(SynodConnectionDetails.class).endpoints();
        boolean isInDatabase = ChosenMode.of(context) == Mode.DATABASE;
        var timers = context.getBean(Timers.class);
        var absence = isInDatabase
                ? new MissingSessionLogger(keeper, timers, () -> "the database", "")
                : new MissingSessionLogger(keeper, timers, endpoints, MissingSessionLogger.START_A_SERVER);
        boolean isOfParent = !context.getBeansOfType(SessionKeeper.class, false, false).containsValue(keeper);
        return new SessionLifecycle(advice, settings.drainTimeout(), context, new SessionLifecycle.Opening() {
            @Override
            public void open() {
                absence.begin();
                try {
                    keeper.start();
                } catch (SynodException.Unavailable none) {
                    throw new NoCoordinatorException(
                            isInDatabase ? List.of() : endpoints.get(),
                            settings.startTimeout(),
                            keeper.lastFailure(),
                            none);
                }
            }

            @Override
            public void closeAfterWork() {
                if (!isOfParent) {
                    keeper.closeAfterWork(() -> CurrentLease.current().isPresent() || !LockUse.ofThread().isEmpty());
                }
            }

            @Override
            public void close() {
                if (!isOfParent) {
                    keeper.close();
                }
            }
        });
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBean(SessionKeeper.class)
    SessionNames synodNames(
            SynodClient client, SessionKeeper keeper, SynodProperties settings, ApplicationContext context) {
        var named = settings.naming(context.getEnvironment());
        var application = named.application().or(() -> mainClass(context));
        return new SessionNames(client, keeper, new Naming(application, named.namespace(), named.shared()));
    }

    /** An application that starts lazily asks for nothing before its first use of Synod. */
    @Bean
    @ConditionalOnMissingBean
    ProblemMonitor synodProblemMonitor(
            SynodClient client, SynodSession session, ClientExecutors threads, ApplicationContext context) {
        var settings = context.getBean(SynodProperties.class);
        return new ProblemMonitor(
                new Operators(client),
                settings.naming(context.getEnvironment()).application().or(() -> mainClass(context)).orElse(""),
                context.getBean(Timers.class),
                threads.executor(),
                () -> settings.start() != StartPolicy.LAZY || session.state() != SynodSession.State.CONNECTING);
    }

    /** The class with {@code @SpringBootApplication}. It stands for an application that has no name. */
    private static Optional<String> mainClass(ApplicationContext context) {
        return Stream.of(context.getBeanNamesForAnnotation(SpringBootConfiguration.class))
                .flatMap(bean -> Stream.ofNullable(context.getType(bean)))
                .map(type -> ClassUtils.getUserClass(type).getName())
                .findFirst();
    }

    /** These beans enter their elections when they start, which is usually after the names are compared. */
    @Bean
    ElectionUser synodLifecycleElections(LifecycleAdvisor advisor, ApplicationContext context) {
        return () -> context.getBeansOfType(SmartLifecycle.class, false, false).values().stream()
                .flatMap(bean -> advisor.election(AopProxyUtils.ultimateTargetClass(bean)).stream())
                .toList();
    }

    @Bean
    @ConditionalOnBean(SessionNames.class)
    NamesLifecycle synodNamesLifecycle(
            SessionNames names,
            SynodAdvisors advice,
            ObjectProvider<ElectionUser> others,
            SynodProperties settings,
            BeanFactory beans) {
        var packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.<String>of();
        var application = HostProcessName.application(beans.getBean(Environment.class));
        var renamed = new RenamedJobs(beans.getBean(SynodClient.class), names.naming(), application, packages);
        return new NamesLifecycle(names, advice, others, renamed, settings.start());
    }

    @Bean
    @ConditionalOnMissingBean(Locks.class)
    @ConditionalOnBean(SessionKeeper.class)
    Locks synodLocks(SynodClient client, SessionKeeper keeper, Timers timers, ClientExecutors threads) {
        return TransactionalLocks.of(
                new SessionLocks(client, keeper, timers, threads.executor(), () -> LockUse.ofThread().size()));
    }

    @Bean
    @ConditionalOnMissingBean(Elections.class)
    @ConditionalOnBean(SessionKeeper.class)
    SessionElections synodElections(
            SynodClient client, SessionKeeper keeper, ClientExecutors threads, ApplicationContext context) {
        var value = HostProcessName.of(context.getBean(SynodProperties.class), context.getEnvironment());
        var names = context.getBean(SessionNames.class);
        return new SessionElections(client, keeper, context.getBean(Timers.class), threads.executor(), value, names);
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    @ConditionalOnBean(SessionKeeper.class)
    Partitions synodPartitions(
            SynodClient client, SessionKeeper keeper, Timers timers, ClientExecutors threads, SessionNames names) {
        return new SessionPartitions(client, keeper, timers, threads.executor(), names, KeyNames::of);
    }

    @Bean
    @ConditionalOnMissingBean(Runs.class)
    @ConditionalOnBean(SessionKeeper.class)
    Runs synodRuns(
            SynodClient client, SessionKeeper keeper, Timers timers, ClientExecutors threads, SessionNames names) {
        return new SessionRuns(client, keeper, timers, threads.executor(), names);
    }

    @Bean
    @ConditionalOnMissingBean(Events.class)
    @ConditionalOnBean(SessionKeeper.class)
    Events synodEvents(SynodClient client, SessionKeeper keeper, Timers timers, BeanFactory beans) {
        var json = SingletonSupplier.of(() -> ApplicationJson.in(beans));
        return new SessionEvents(client, keeper, timers, data -> new RawValue(json.obtain().write(data)));
    }

    /** The name of this process: from the settings, or else the names of application and host, and the process id. */
    static final class HostProcessName {

        private static final int LONGEST = 200;

        private HostProcessName() {}

        static String of(SynodProperties settings, Environment environment) {
            var said = settings.process();
            if (said != null) {
                return said;
            }
            return of(application(environment) + "-" + host(), ProcessHandle.current().pid());
        }

        static String application(Environment environment) {
            return environment.getProperty("spring.application.name", "application");
        }

        /** In a container, where the process id is 1, the host name differs already. */
        static String of(String name, long processId) {
            var end = processId == 1 ? "" : "-" + processId;
            // Replaces characters that the name of a process must not contain.
            var allowed = name.replaceAll("[^A-Za-z0-9._:-]", "-")
                    .replaceAll("^[^A-Za-z0-9]+", "")
                    .replaceAll("^synod\\.", "synod-"); // reserved for the cluster
            return allowed.substring(0, Math.min(LONGEST - end.length(), allowed.length())) + end;
        }

        private static String host() {
            return LocalHost.name().orElse("unknown-host");
        }
    }
}

package dev.synod.server.wiring;

import dev.synod.api.Cluster;
import dev.synod.server.transport.PeerAddress;
import dev.synod.service.ClusterSettings;
import dev.synod.sharedlog.Replica;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.sharedlog.ReplicaStatus;
import dev.synod.sharedlog.SharedLogAdministration;
import dev.synod.sharedlog.SharedLogProblems;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The beans of an instance that is a replica of the log in a database, in the place of {@link NodeBeans}. */
@Conditional(SharedLogBeans.WithDatabase.class)
class SharedLogBeans {

    private static final Logger LOG = LoggerFactory.getLogger(SharedLogBeans.class);

    @Bean
    InstanceBeans.Identity identity(Environment environment) {
        var cluster = Binder.get(environment).bindOrCreate("synod.cluster", SynodServerProperties.Cluster.class);
        return new InstanceBeans.Identity(SharedLogAdministration.SELF, cluster.id(), Optional.empty());
    }

    @Bean
    ReplicaLoop replicaLoop(SharedLogLocation location, Environment environment, SslBundles bundles) {
        ApiAddress.refuseAnyAuthority(environment, bundles); // here, since no port is open yet
        location.check();
        return ReplicaLoop.start(ReplicaSettings.STANDARD, location::store, ReplicaListener.NONE);
    }

    @Bean
    Replica replica(ReplicaLoop loop) {
        return loop.replica();
    }

    @Bean
    SharedLogAdministration administration(Replica replica) {
        return new SharedLogAdministration(replica);
    }

    @Bean
    ClusterSettings clusterFacts(Replica replica, SharedLogLocation location, InstanceBeans.Identity identity) {
        Supplier<Cluster.Database> database = () -> replica.standing().asDatabase(location.toString());
        return new ClusterSettings(
                identity.clusterId(),
                new TreeMap<>(),
                ClusterSettings.Door.OPEN,
                PeerAddress::parse,
                TreeMap::new,
                Optional.of(database));
    }

    @Bean
    SharedLogProblems sharedLogProblems(Replica replica) {
        return new SharedLogProblems(replica::standing);
    }

    @Bean("turning")
    HealthIndicator liveness(Replica replica) {
        return () -> replica.standing().condition() == ReplicaStatus.Condition.STOPPED
                ? Health.down().build()
                : Health.up().build();
    }

    @Bean("standing")
    HealthIndicator readiness(Replica replica) {
        return () -> replica.standing()
                .obstacle()
                .map(why -> Health.outOfService().withDetail("obstacle", why))
                .orElseGet(Health::up)
                .build();
    }

    @Bean
    ApplicationListener<ApplicationReadyEvent> opening(SharedLogLocation location) {
        return event -> {
            var url = StartupLogger.url(event);
            LOG.info("database={} api={}", location, url);
            if (StartupLogger.isOnTerminal()) {
                System.out.println("Synod serves the applications' database. Its dashboard: " + url + "/");
            }
        };
    }

    static final class WithDatabase implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return SharedLogLocation.isSet(context.getEnvironment());
        }
    }

    static final class WithoutDatabase implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !SharedLogLocation.isSet(context.getEnvironment());
        }
    }
}

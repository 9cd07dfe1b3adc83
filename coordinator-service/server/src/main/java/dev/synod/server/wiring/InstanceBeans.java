package dev.synod.server.wiring;

import ch.qos.logback.classic.LoggerContext;
import dev.synod.node.port.Coordinator;
import dev.synod.paxos.NodeId;
import dev.synod.server.http.HttpSettings;
import dev.synod.server.ops.CertificateProblems;
import dev.synod.server.ops.SizeMetrics;
import dev.synod.server.ops.SynodInfoContributor;
import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.http.ErrorLogLimit;
import dev.synod.server.security.ApiSecurityConfiguration;
import dev.synod.server.security.AuditSettings;
import dev.synod.service.explanation.JobClock;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.info.SslInfo;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The beans that an instance has both as a node and on a database. */
class InstanceBeans {

    /** @param directory its data directory, if it has one */
    record Identity(NodeId self, String clusterId, Optional<Path> directory) {}

    @Bean
    HttpSettings httpSettings(Environment environment) {
        return Binder.get(environment).bindOrCreate("synod.http", SynodServerProperties.Http.class).settings();
    }

    @Bean
    CertificateProblems certificateProblems(SslBundles bundles) {
        return new CertificateProblems(new SslInfo(bundles), InstantSource.system());
    }

    @Bean
    SizeMetrics sizeMeters(Coordinator node, JobClock clock) {
        return new SizeMetrics(node, clock);
    }

    @Bean
    SynodInfoContributor infoContributor(Identity identity, Environment environment) {
        return new SynodInfoContributor(identity.self(), identity.clusterId(), release(environment));
    }

    static String release(Environment environment) {
        return environment.getProperty("spring.application.version", "not from a jar");
    }

    @Bean
    Tracing tracing(Identity identity, Environment environment) {
        var settings = Binder.get(environment).bindOrCreate("synod.tracing", SynodServerProperties.Tracing.class);
        var node = Map.of(
                "service.name", "synod",
                "service.namespace", identity.clusterId(),
                "service.instance.id", identity.self().toString(),
                "service.version", release(environment));
        return TraceCollector.open(settings, node);
    }

    @Bean
    AuditSettings auditSettings(Identity identity, Environment environment) {
        return Binder.get(environment)
                .bindOrCreate("synod.audit", SynodServerProperties.Audit.class)
                .settings(identity.directory(), environment.containsProperty(ApiSecurityConfiguration.FILE));
    }

    @Bean
    ErrorLogLimit errorLogLimit() {
        return new ErrorLogLimit((LoggerContext) LoggerFactory.getILoggerFactory(), System::nanoTime);
    }
}

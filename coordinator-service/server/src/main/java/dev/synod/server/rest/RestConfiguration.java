package dev.synod.server.rest;

import dev.synod.api.CommandsRequest;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.PublishRequest;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.node.port.Coordinator;
import dev.synod.server.http.HeapLimits;
import dev.synod.server.http.HttpConfiguration;
import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.check.RequestChecks;
import dev.synod.server.rest.cluster.ClusterApiConfiguration;
import dev.synod.server.rest.event.BatchItemsDeserializer;
import dev.synod.server.rest.event.EventApiConfiguration;
import dev.synod.server.rest.event.RawJsonDeserializer;
import dev.synod.server.rest.http.Dispatcher;
import dev.synod.server.rest.http.EndpointTable;
import dev.synod.server.rest.http.LockWaitMetrics;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.ReplyWriter;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RequestMeters;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.UncachedJsonFactory;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.server.rest.http.WaitingRequests;
import dev.synod.server.security.ApiSecurityConfiguration;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import dev.synod.service.ElectionService;
import dev.synod.service.EventService;
import dev.synod.service.HungCallService;
import dev.synod.service.JobService;
import dev.synod.service.LockService;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorService;
import dev.synod.service.PartitionService;
import dev.synod.service.ProblemService;
import dev.synod.service.RunService;
import dev.synod.service.SessionService;
import dev.synod.service.explanation.JobClock;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/** The REST API as Spring beans. It needs a {@link Coordinator}, its administration and {@link ClusterSettings}. */
@Configuration(proxyBeanMethods = false)
@Import({
    LockService.class,
    SessionService.class,
    NameService.class,
    ElectionService.class,
    PartitionService.class,
    SessionController.class,
    HoldController.class,
    LockController.class,
    ElectionController.class,
    PartitionController.class,
    MultiHoldController.class,
    RunController.class,
    JobController.class,
    CommandController.class,
    ExplanationController.class,
    ClusterApiConfiguration.class,
    EventApiConfiguration.class,
    HttpConfiguration.class,
    RequestChecks.class,
    OpenApiController.class,
    DashboardController.class,
    ApiSecurityConfiguration.class
})
public class RestConfiguration {

    @Bean
    JsonMapperBuilderCustomizer jsonRules() {
        return new JsonConfiguration();
    }

    @Bean
    JsonFactory jsonFactory() {
        return new UncachedJsonFactory();
    }

    @Bean
    UnreadAnswers unreadAnswers() {
        return new UnreadAnswers(Runtime.getRuntime().maxMemory() / 8);
    }

    @Bean
    ReplyWriter replyWriter(JsonMapper mapper, UnreadAnswers unread, NodeClient node) {
        return new ReplyWriter(mapper, unread, node::firstPositions);
    }

    @Bean
    OperatorService operatorService(
            NodeClient node,
            JobClock clock,
            EventService events,
            ProblemService problems,
            ClusterSettings settings,
            ClusterAdministration coordinator) {
        return new OperatorService(
                node, clock, events, problems, () -> new ClusterMapper(settings, coordinator.status()).cluster());
    }

    @Bean
    OperatorEndpoints operatorEndpoints(OperatorService service, RequestContexts contexts) {
        return new OperatorEndpoints(service, contexts);
    }

    /** The applications' schedulers use the same parser. */
    @Bean
    JobClock jobClock(NodeClient node) {
        return node.jobClock(InstantSource.system(), text -> CronExpression.parse(text)::next);
    }

    @Bean
    JobService jobService(NodeClient node, JobClock clock) {
        return new JobService(node, clock);
    }

    @Bean
    HungCallService hungCallService(NodeClient node, JobClock clock) {
        return new HungCallService(node, clock);
    }

    @Bean
    RunService runService(NodeClient node, JobClock clock) {
        return new RunService(node, clock);
    }

    @Bean
    ProblemService problems(
            NodeClient node, JobClock clock, ClusterSettings cluster, ObjectProvider<ProblemService.Source> others) {
        return new ProblemService(node, clock, cluster.releases(), others.stream().toList());
    }

    /** One permit for each request that may wait: long polls, waits for a lock, streams. */
    @Bean
    Semaphore waitingPlaces(HeapLimits limits) {
        return new Semaphore(limits.waiting());
    }

    @Bean
    WaitingRequests waitingRequests(Semaphore waitingPlaces) {
        return new WaitingRequests(waitingPlaces);
    }

    @Bean
    StreamReplies streamReplies(Semaphore waitingPlaces) {
        return new StreamReplies(waitingPlaces, StreamReplies.COMMENT_EVERY);
    }

    @Bean
    RequestContexts requestContexts(WaitingRequests waiting) {
        return new RequestContexts(waiting);
    }

    @Bean
    NodeClient nodeClient(Coordinator coordinator, ObjectProvider<Tracing> tracing) {
        return new NodeClient(coordinator, tracing.getIfAvailable(() -> Tracing.OFF));
    }

    @Bean
    EndpointTable endpoints(
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mapping, JsonMapper mapper) {
        return new EndpointTable(mapping.getHandlerMethods(), mapper);
    }

    @Bean
    Dispatcher.Parts dispatcherParts(
            EndpointTable endpoints, List<RequestCheck> checks, ReplyWriter writer, BeanFactory beans) {
        return new Dispatcher.Parts(
                endpoints,
                checks,
                writer,
                new RequestMeters(beans.getBean(MeterRegistry.class)),
                beans.getBeanProvider(Tracing.class).getIfAvailable(() -> Tracing.OFF));
    }

    @Bean
    LockWaitMetrics lockWaits(MeterRegistry registry) {
        return new LockWaitMetrics(registry);
    }

    /**
     * Reads JSON strictly: unknown fields, duplicate fields and wrong types are errors. Writes records as they are
     * declared.
     */
    static final class JsonConfiguration implements JsonMapperBuilderCustomizer {

        @Override
        public void customize(JsonMapper.Builder builder) {
            var module = new SimpleModule().addSerializer(VectorClock.class, new ClockSerializer());
            module.setValueInstantiators(new RecordCreators());
            builder.addMixIn(PublishRequest.class, RawJsonDeserializer.OfEvent.class)
                    .addMixIn(BatchRequest.Item.class, RawJsonDeserializer.OfEvent.class)
                    .addMixIn(BatchRequest.class, BatchItemsDeserializer.OfBatch.class)
                    .addMixIn(CommandsRequest.Item.class, CommandController.WithRawBody.class)
                    .addModule(module)
                    .enable(
                            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                            // Keeps all digits of an event's data.
                            DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS, MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .withCoercionConfig(LogicalType.Textual, strings -> strings.setCoercion(
                                    CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
        }

        /** Writes what Jackson itself would write. It would look for the serializer of the map's class each time. */
        private static final class ClockSerializer extends ValueSerializer<VectorClock> {

            @Override
            public void serialize(VectorClock clock, JsonGenerator out, SerializationContext context) {
                out.writeStartObject();
                clock.forEach((process, count) -> out.writeName(process).writeNumber(count));
                out.writeEndObject();
            }
        }
    }
}

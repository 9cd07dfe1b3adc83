package dev.synod.server.rest;

import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.PublishRequest;
import dev.synod.node.port.Coordinator;
import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.cluster.ClusterApiConfiguration;
import dev.synod.server.rest.cluster.ClusterSettings;
import dev.synod.server.rest.connection.Admission;
import dev.synod.server.rest.connection.AdmissionValve;
import dev.synod.server.rest.connection.DirectFilter;
import dev.synod.server.rest.connection.DirectRequests;
import dev.synod.server.rest.connection.EventLoop;
import dev.synod.server.rest.connection.HeapLimits;
import dev.synod.server.rest.connection.RequestMeters;
import dev.synod.server.rest.connection.WatchedProtocol;
import dev.synod.server.rest.event.BatchItemsDeserializer;
import dev.synod.server.rest.event.EventApiConfiguration;
import dev.synod.server.rest.event.RawJsonDeserializer;
import dev.synod.server.rest.http.ApiRequestInterceptor;
import dev.synod.server.rest.http.BodyLimit;
import dev.synod.server.rest.http.ContentTypeValve;
import dev.synod.server.rest.http.ErrorPage;
import dev.synod.server.rest.http.LockWaitMetrics;
import dev.synod.server.rest.http.ProblemExceptionHandler;
import dev.synod.server.rest.http.ProblemValve;
import dev.synod.server.rest.http.ReplyWriter;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.UncachedJsonFactory;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.server.rest.http.WaitingRequests;
import dev.synod.server.security.ApiSecurityConfiguration;
import dev.synod.server.security.AuditFilter;
import dev.synod.server.security.AuditSettings;
import dev.synod.server.security.DirectAuthorization;
import dev.synod.server.security.LocalRequestFilter;
import dev.synod.service.ElectionService;
import dev.synod.service.ExplanationService;
import dev.synod.service.LockService;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.ProblemService;
import dev.synod.service.RunService;
import dev.synod.service.SessionService;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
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

/**
 * The REST API as Spring beans. It needs beans of the types {@link Coordinator}, {@link ClusterSettings} and {@link
 * EventLoop}.
 *
 * <p>Its settings of Spring MVC and Tomcat are in {@code rest.properties} beside it, with the lowest precedence.
 */
@Configuration(proxyBeanMethods = false)
@PropertySource("classpath:/dev/synod/server/rest/rest.properties")
@Import({
    LockService.class,
    SessionService.class,
    NameService.class,
    ElectionService.class,
    SessionController.class,
    HoldController.class,
    LockController.class,
    ElectionController.class,
    MultiHoldController.class,
    RunController.class,
    ExplanationController.class,
    ClusterApiConfiguration.class,
    EventApiConfiguration.class,
    ProblemExceptionHandler.class,
    ErrorPage.class,
    OpenApiController.class,
    DashboardController.class,
    ApiSecurityConfiguration.class
})
public class RestConfiguration {

    @Bean
    static MessageSource messageSource() {
        return new UntranslatedMessages();
    }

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
    ExplanationService explanations(NodeClient node) {
        return new ExplanationService(node, InstantSource.system());
    }

    @Bean
    RunService runService(NodeClient node) {
        return new RunService(node, InstantSource.system());
    }

    @Bean
    ProblemService problems(
            NodeClient node, ClusterSettings cluster, ObjectProvider<ProblemService.Source> others) {
        return new ProblemService(node, InstantSource.system(), cluster.releases(), others.stream().toList());
    }

    @Bean
    HeapLimits httpLimits(ServerProperties server) {
        return Ssl.isEnabled(server.getSsl()) ? HeapLimits.ofThisProcessWithTls() : HeapLimits.ofThisProcess();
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
    FilterRegistrationBean<BodyLimit> bodyLimit(JsonMapper mapper, HeapLimits limits) {
        var registration = new FilterRegistrationBean<>(new BodyLimit(mapper, limits.bodyBytes()));
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 10);
        return registration;
    }

    @Bean
    FilterRegistrationBean<AuditFilter> audit(
            JsonMapper mapper, ObjectProvider<AuditSettings> settings, MeterRegistry registry, Environment env) {
        var filter = new AuditFilter(settings.getIfAvailable(() -> AuditSettings.OFF), mapper, env);
        FunctionCounter.builder("synod.audit.lost", filter, AuditFilter::lost)
                .description("lines that the audit log lacks")
                .register(registry);
        var registration = new FilterRegistrationBean<>(filter);
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return registration;
    }

    /** Is there always, since its settings are known only when the instance starts. */
    @Bean
    FilterRegistrationBean<LocalRequestFilter> localRequests(
            JsonMapper mapper, ServerProperties server, Environment environment) {
        var hosts = Binder.get(environment).bind("synod.security.hosts", String[].class).orElse(new String[0]);
        var registration = new FilterRegistrationBean<>(new LocalRequestFilter(mapper, String.join(",", hosts)));
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 5);
        registration.setEnabled(server.getAddress() != null
                && server.getAddress().isLoopbackAddress()
                && !environment.containsProperty(ApiSecurityConfiguration.FILE));
        return registration;
    }

    @Bean
    ApiRequestInterceptor requestRules(NodeClient node, RequestContexts contexts, ReplyWriter writer) {
        return new ApiRequestInterceptor(node, contexts, writer);
    }

    @Bean
    NodeClient nodeClient(Coordinator coordinator, ObjectProvider<Tracing> tracing) {
        return new NodeClient(coordinator, tracing.getIfAvailable(() -> Tracing.OFF));
    }

    @Bean
    RequestMeters requestMeters(MeterRegistry registry, ObjectProvider<Tracing> tracing) {
        return new RequestMeters(registry, tracing.getIfAvailable(() -> Tracing.OFF));
    }

    @Bean
    DirectRequests directRequests(
            @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mapping,
            ApiRequestInterceptor requestRules,
            ReplyWriter writer,
            RequestMeters meters,
            ObjectProvider<Tracing> tracing,
            FilterRegistrationBean<AuditFilter> audit,
            FilterRegistrationBean<LocalRequestFilter> localRequests,
            ApplicationContext context,
            EventLoop loop) {
        var filters = new ArrayList<DirectFilter>();
        Optional.ofNullable(audit.getFilter()).filter(AuditFilter::isEnabled).ifPresent(filters::add);
        if (localRequests.isEnabled()) {
            filters.add(Objects.requireNonNull(localRequests.getFilter()));
        }
        if (context.getEnvironment().containsProperty(ApiSecurityConfiguration.FILE)) {
            filters.add(context.getBean(DirectAuthorization.class)); // without it, the instance must not start
        }
        return new DirectRequests(
                mapping, requestRules, writer, meters, tracing.getIfAvailable(() -> Tracing.OFF), filters, loop);
    }

    @Bean
    WebMvcConfigurer restRules(ApiRequestInterceptor requestRules, ReplyWriter writer) {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                registry.addInterceptor(requestRules).addPathPatterns("/v1/**");
            }

            @Override
            public void addReturnValueHandlers(List<HandlerMethodReturnValueHandler> handlers) {
                handlers.add(writer);
            }

            // By default Spring uses every converter on the class path, also the one for XML that a database library
            // brings.
            @Override
            public void configureMessageConverters(HttpMessageConverters.ServerBuilder converters) {
                converters
                        .disableDefaults()
                        .withStringConverter(new StringHttpMessageConverter(StandardCharsets.UTF_8))
                        .addCustomConverter(new ByteArrayHttpMessageConverter());
            }
        };
    }

    @Bean
    LockWaitMetrics lockWaits(MeterRegistry registry) {
        return new LockWaitMetrics(registry);
    }

    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> restTomcat(
            HeapLimits limits,
            JsonMapper mapper,
            MeterRegistry registry,
            RequestMeters meters,
            ObjectProvider<DirectRequests> direct,
            ObjectProvider<DirectAuthorization> authorization) {
        var callers = SingletonSupplier.of(() -> Optional.ofNullable(authorization.getIfAvailable()));
        return tomcat -> {
            var admission = new Admission(
                    limits, mapper, request -> callers.obtain().map(known -> known.isKnown(request)).orElse(true));
            FunctionCounter.builder("synod.http.refused", admission, Admission::refused)
                    .description("requests that were refused before they were read, because of too many others")
                    .register(registry);
            WatchedProtocol.use(tomcat, admission, SingletonSupplier.of(() -> Optional.of(direct.getObject())));
            tomcat.addEngineValves(meters, new AdmissionValve(admission, mapper), new ContentTypeValve());
            tomcat.addContextCustomizers(
                    context -> context.getParent().getPipeline().addValve(new ProblemValve(mapper)));
        };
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

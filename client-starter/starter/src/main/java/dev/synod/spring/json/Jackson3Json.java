package dev.synod.spring.json;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import dev.synod.client.internal.json.PlainJson;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.DeserializationContextExt;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** Writes and reads the data of events with a mapper of Jackson 3. */
final class Jackson3Json implements ApplicationJson {

    /** A number may have become longer, since it was a BigDecimal meanwhile. */
    static final long MOST_DIGITS_OF_EXPONENT = 10;

    private static final String OF_JACKSON_2 = "com.fasterxml.jackson.databind.annotation.JsonSerialize";

    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final JsonFactory parsers;

    Jackson3Json(JsonMapper mapper) {
        writer = guarded(mapper)
                .writer()
                .without(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE);
        reader = mapper.reader().without(DeserializationFeature.UNWRAP_ROOT_VALUE);
        parsers = forEvents(mapper.tokenStreamFactory());
    }

    /** The early releases of Spring Boot 3.5 choose a version of Jackson's annotations that Jackson 3 cannot use. */
    static ApplicationJson withDefaults() {
        try {
            return new Jackson3Json(JsonMapper.builder().build());
        } catch (LinkageError oldAnnotations) {
            throw new IllegalStateException("the data of events needs a mapper for JSON. The application has none, and"
                    + " its jackson-annotations are too old for Synod's. Add the dependency"
                    + " org.springframework.boot:spring-boot-starter-json, or a bean ApplicationJson", oldAnnotations);
        }
    }

    @Override
    public String write(Object data) {
        try {
            return writer.writeValueAsString(data);
        } catch (JacksonException unwritable) {
            throw new IllegalArgumentException(unwritable.getOriginalMessage(), unwritable);
        }
    }

    @Override
    public @Nullable Object convert(@Nullable Object data, Type type) {
        return read(reader, data, type);
    }

    @Override
    public @Nullable Object convertStrictly(@Nullable Object data, Type type) {
        return read(reader.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), data, type);
    }

    private @Nullable Object read(ObjectReader untyped, @Nullable Object data, Type type) {
        try {
            var typed = untyped.forType(untyped.getConfig().getTypeFactory().constructType(type));
            try (var parser = parser(typed, PlainJson.write(data))) {
                return typed.readValue(parser);
            }
        } catch (JacksonException unlike) {
            throw new IllegalArgumentException(unlike.getOriginalMessage(), unlike);
        }
    }

    /** Publishers choose the field names: in the mapper's own table, names that collide would fail other reads too. */
    private static JsonFactory forEvents(JsonFactory own) {
        var limits = own.streamReadConstraints();
        int digits = (int) Math.min(Integer.MAX_VALUE, limits.getMaxNumberLength() + MOST_DIGITS_OF_EXPONENT);
        return own.rebuild()
                .disable(CANONICALIZE_PROPERTY_NAMES)
                .streamReadConstraints(limits.rebuild().maxNumberLength(digits).build())
                .build();
    }

    /** A parser of another factory with the reader's context, which the application's own deserializers may need. */
    private JsonParser parser(ObjectReader typed, String json) {
        try (var empty = typed.createParser("")) {
            var context = (DeserializationContextExt) empty.objectReadContext();
            return context.assignAndReturnParser(parsers.createParser(context, json));
        }
    }

    private static JsonMapper guarded(JsonMapper mapper) {
        var loader = Jackson3Json.class.getClassLoader();
        if (!ClassUtils.isPresent(OF_JACKSON_2, loader)) {
            return mapper;
        }
        var guard = new IgnoredSerializers(
                ClassUtils.resolveClassName(OF_JACKSON_2, loader).asSubclass(Annotation.class));
        var builder = mapper.rebuild();
        return builder.annotationIntrospector(AnnotationIntrospector.pair(guard, builder.annotationIntrospector()))
                .build();
    }

    /** Refuses a class or field with a serializer for Jackson 2 only. Jackson 3 would write what that hides. */
    private static final class IgnoredSerializers extends NopAnnotationIntrospector {

        private static final long serialVersionUID = 1;

        private final Class<? extends Annotation> ignored;

        IgnoredSerializers(Class<? extends Annotation> ignored) {
            this.ignored = ignored;
        }

        @Override
        public @Nullable Object findSerializer(MapperConfig<?> config, Annotated part) {
            if (!part.hasAnnotation(JsonSerialize.class)
                    && Optional.ofNullable(part.getAnnotation(ignored)).filter(it -> namesCode(it)).isPresent()) {
                throw new IllegalArgumentException(part.getName() + " has a serializer for Jackson 2, but events are"
                        + " written with Jackson 3, which would ignore it. Add " + JsonSerialize.class.getName()
                        + ". Or define an ObjectMapper bean of Jackson 2, and set"
                        + " spring.http.converters.preferred-json-mapper=jackson2");
            }
            return null;
        }

        /** An attribute that is not set is a class {@code None}. */
        private static boolean namesCode(Annotation annotation) {
            return AnnotationUtils.getAnnotationAttributes(annotation).entrySet().stream()
                    .anyMatch(attribute -> attribute.getKey().matches(".*([uU]sing|[cC]onverter)")
                            && attribute.getValue() instanceof Class<?> code
                            && !code.getSimpleName().equals("None"));
        }
    }
}

package dev.synod.client.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.synod.api.Hold;
import dev.synod.api.Problem;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.client.SynodClient;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Each record that the client sends or gets is the same JSON as with Jackson's mapper, which the server uses. */
class ApiRecordsTest {

    private static final JsonMapper ANSWERS =
            JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();
    private static final JsonMapper REQUESTS = ANSWERS.rebuild()
            .changeDefaultPropertyInclusion(absent -> absent.withValueInclusion(JsonInclude.Include.NON_ABSENT))
            .build();

    private final Random random = new Random(1);

    static Stream<Class<?>> records() {
        return Stream.of(SynodClient.class.getMethods())
                .flatMap(method -> Stream.concat(
                        Stream.of(method.getGenericParameterTypes()), Stream.of(method.getGenericReturnType())))
                .map(type -> type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : type)
                .<Class<?>>mapMulti((type, found) -> {
                    if (type instanceof Class<?> plain && plain.isRecord() && plain != Problem.class) {
                        found.accept(plain);
                    }
                })
                .filter(type -> type.getPackageName().startsWith(Hold.class.getPackageName()))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("records")
    void isWrittenAndReadAsByTheMapper(Class<?> type) throws Exception {
        for (int i = 0; i < 20; i++) {
            var record = sample(type);
            var answer = ANSWERS.writeValueAsString(record);

            assertThat(ANSWERS.readTree(PlainJson.write(ApiRecords.answer(record))))
                    .isEqualTo(ANSWERS.readTree(answer));
            assertThat(ANSWERS.readTree(PlainJson.write(ApiRecords.request(record))))
                    .isEqualTo(ANSWERS.readTree(REQUESTS.writeValueAsString(record)));
            assertThat((Object) ApiRecords.read(PlainJson.read(answer), type)).isEqualTo(record);
        }
    }

    @ParameterizedTest
    @MethodSource("records")
    void aMissingFieldIsRefusedIfTheMapperRefusesIt(Class<?> type) throws Exception {
        if (PlainJson.read(ANSWERS.writeValueAsString(sample(type))) instanceof Map<?, ?> whole) {
            for (var missing : whole.keySet()) {
                var fields = new LinkedHashMap<>(whole);
                fields.remove(missing);

                assertThat(catchThrowable(() -> ApiRecords.read(fields, type)) == null)
                        .as("is read without %s", missing)
                        .isEqualTo(catchThrowable(() -> ANSWERS.convertValue(fields, type)) == null);
            }
        }
    }

    @Test
    void otherObjectsAreWrittenByTheMapper() {
        record Order(int id, Optional<String> note, double weight) {}

        assertThat(PlainJson.write(List.of(new Order(7, Optional.empty(), 1.5), Map.of(1, "a"))))
                .isEqualTo("[{\"id\":7,\"note\":null,\"weight\":1.5},{\"1\":\"a\"}]");
    }

    private Object sample(Type type) throws Exception {
        if (type instanceof ParameterizedType generic) {
            var arguments = generic.getActualTypeArguments();
            var content = sample(arguments[arguments.length - 1]);
            if (generic.getRawType() == Optional.class) {
                return random.nextBoolean() ? Optional.of(content) : Optional.empty();
            }
            return generic.getRawType() == List.class ? List.of(content) : Map.of("p@1", content);
        }
        var plain = (Class<?>) type;
        if (plain.isEnum()) {
            return plain.getEnumConstants()[random.nextInt(plain.getEnumConstants().length)];
        }
        return switch (plain.getSimpleName()) {
            case "String" -> "p@" + random.nextInt(1, 9);
            case "long", "Long" -> random.nextBoolean() ? 9_007_199_254_740_993L : 5L;
            case "int", "Integer" -> random.nextInt(1, 9);
            case "boolean", "Boolean" -> random.nextBoolean();
            case "Instant" -> Instant.ofEpochMilli(1_800_000_000_000L + 500L * random.nextInt(9));
            case "Object" -> Map.of("a\"\nä", List.of(new BigDecimal("1.50"), 3, true));
            case "CausalContext" -> CausalContext.parse("lamport=4;p@1=2");
            case "LamportClock" -> new LamportClock(7);
            case "VectorClock" -> VectorClock.from(Map.of("p@1", 2L));
            default -> record(plain);
        };
    }

    /** Some records refuse some combinations. */
    private Object record(Class<?> type) throws Exception {
        var components = type.getRecordComponents();
        var constructor = type.getConstructor(
                Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        for (int attempt = 1; ; attempt++) {
            var values = new ArrayList<>();
            for (var component : components) {
                values.add(sample(component.getGenericType()));
            }
            try {
                return constructor.newInstance(values.toArray());
            } catch (InvocationTargetException refused) {
                if (attempt == 1000) {
                    throw refused;
                }
            }
        }
    }
}

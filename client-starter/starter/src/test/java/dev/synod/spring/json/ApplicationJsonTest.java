package dev.synod.spring.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.json.JsonMapper;

/** Are events written and read as the application writes and reads its own JSON? */
class ApplicationJsonTest {

    private static final Paid PAID = new Paid("4111111111111111");

    private final MockEnvironment settings = new MockEnvironment();
    private final StaticListableBeanFactory beans = new StaticListableBeanFactory();

    record Paid(@JsonSerialize(using = Masking.class) String cardNumber) {}

    record Refunded(BigDecimal netAmount) {}

    static final class Masking extends JsonSerializer<String> {

        @Override
        public void serialize(String value, JsonGenerator out, SerializerProvider others) throws IOException {
            out.writeString("****");
        }
    }

    private ApplicationJson with(Object... mappers) {
        beans.addBean("environment", settings);
        for (var mapper : mappers) {
            beans.addBean(mapper.getClass().getName(), mapper);
        }
        return ApplicationJson.in(beans);
    }

    private static ObjectMapper second() {
        return new ObjectMapper()
                .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE);
    }

    @Test
    void aFieldThatJackson2MasksStaysMasked() {
        assertThat(with(second()).write(PAID)).isEqualTo("{\"card_number\":\"****\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"converters", "codecs"})
    void ofTwoMappersThePreferredOneWrites(String kind) {
        settings.setProperty("spring.http." + kind + ".preferred-json-mapper", "jackson2");

        assertThat(with(second(), new JsonMapper()).write(PAID)).doesNotContain("4111");
    }

    @Test
    void withoutAPreferenceJackson3WritesAsItDoesForHttp() {
        assertThat(with(second(), new JsonMapper()).write(new Refunded(BigDecimal.TEN))).contains("netAmount");
    }

    @Test
    void jackson3DoesNotWriteWhatASerializerOfJackson2Hides() {
        var json = with();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> json.write(Map.of("payment", PAID)))
                .withMessageContaining("cardNumber has a serializer for Jackson 2")
                .withMessageNotContaining("4111");
    }

    @Test
    void jackson2ReadsWhatItHasWritten() {
        var amount = new BigDecimal("0.1000000000000000000001");
        var data = Map.of("net_amount", amount, "reason", "late");
        var json = with(second());

        assertThat(json.convert(data, Refunded.class)).isEqualTo(new Refunded(amount));
        assertThatIllegalArgumentException().isThrownBy(() -> json.convertStrictly(data, Refunded.class));
    }

    @Test
    void aBeanOfTheApplicationComesFirst() {
        var own = ApplicationJson.of(new JsonMapper());

        assertThat(with(second(), own)).isSameAs(own);
    }
}

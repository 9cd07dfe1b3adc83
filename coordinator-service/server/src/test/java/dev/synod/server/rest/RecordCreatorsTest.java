package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

class RecordCreatorsTest {

    record Probe(int number, boolean isReflected) {

        Probe {
            if (number < 0) {
                throw new IllegalArgumentException("too small");
            }
            isReflected = Arrays.stream(new Throwable().getStackTrace())
                    .limit(5)
                    .anyMatch(frame -> frame.getClassName().equals(Constructor.class.getName()));
        }
    }

    private static Probe read(int number) {
        var builder = JsonMapper.builder();
        new RestConfiguration.JsonConfiguration().customize(builder);
        return builder.build().readValue("{\"number\":" + number + ",\"isReflected\":false}", Probe.class);
    }

    @Test
    void callsTheConstructorByReflection() {
        assertThat(read(7)).hasFieldOrPropertyWithValue("number", 7).matches(Probe::isReflected);
    }

    @Test
    void leavesARefusalToJackson() {
        assertThatThrownBy(() -> read(-1))
                .isInstanceOf(ValueInstantiationException.class)
                .hasRootCauseMessage("too small");
    }
}

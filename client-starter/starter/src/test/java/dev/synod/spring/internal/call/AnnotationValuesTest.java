package dev.synod.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.aop.MisusedAnnotationException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.ClassUtils;

/** Does an attribute with several values get them as people write them? */
class AnnotationValuesTest {

    private final StandardEnvironment settings = new StandardEnvironment();

    @ParameterizedTest
    @ValueSource(strings = {
        "north,south", " north , south, ", "[north, south]", "[\"north\",\"south\"]", "['north', 'south']",
        "{north,south}", "(north,south)", "\"north,south\"", "'north','south'", "'[\"north\", \"south\"]'",
        "[\n  north,\n  south\n]\n"
    })
    void thePunctuationOfAnotherNotationIsNoPartOfAValue(String written) {
        overrideWith(Map.of("shop.tenants", written));

        assertThat(values("${shop.tenants}")).containsExactly("north", "south");
    }

    @Test
    void punctuationThatBelongsToAValueStays() {
        assertThat(values("acme (EU), O'Neil, [::1]:80, \"Miller, Ann\", host[1]"))
                .containsExactly("acme (EU)", "O'Neil", "[::1]:80", "Miller, Ann", "host[1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[north, south", "north, south]", "[north],[south]", "\"north, south", "north'"})
    void halfAPairIsRefused(String written) {
        assertThatThrownBy(() -> values(written))
                .isInstanceOf(MisusedAnnotationException.class)
                .hasMessageContaining("half a pair of brackets or quotes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${shop.tenant-ids}", "${shop.tenantIds}", "${shop.tenant-ids:other}"})
    void aListBehindAPlaceholderGivesItsEntriesAsTheyAre(String placeholder) {
        overrideWith(Map.of("shop.tenant-ids[0]", "north", "shop.tenant-ids[1]", "[a, b]", "shop.tenant-ids[2]", 7));

        assertThat(values(placeholder)).containsExactly("north", "[a, b]", "7");
    }

    @Test
    void theSourceThatOverridesGivesAllValues() {
        overrideWith(Map.of("tenants", "a,b,c"));
        overrideWith(Map.of("tenants[0]", "d", "tenants[1]", "e"));
        overrideWith(Map.of("tenants[0]", "f"));
        assertThat(values("${tenants}")).containsExactly("f");

        overrideWith(Map.of("tenants", "g,h"));
        assertThat(values("${tenants}")).containsExactly("g", "h");
    }

    private void overrideWith(Map<String, Object> source) {
        settings.getPropertySources().addFirst(new MapPropertySource(source.toString(), source));
    }

    private List<String> values(String text) {
        var beans = new DefaultListableBeanFactory();
        beans.registerSingleton("environment", settings);
        beans.addEmbeddedValueResolver(settings::resolveRequiredPlaceholders);
        return new AnnotationTexts(beans).values("keys", text, ClassUtils.getMethod(Object.class, "toString"));
    }
}

package dev.synod.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A client can give all its names one hash code. A hash table stays fast only if its keys are of one class that is
 * comparable. {@code EqualHashesTest} measures that.
 */
class HashKeysTest {

    /** Tables with other keys, and why clients cannot fill them with equal hash codes. */
    private static final Map<String, String> HARMLESS =
            Map.of("ForwardedCommands.senders", "has a key for each start of a node");

    @Test
    void keysThatClientsChooseAreComparable() {
        var others = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("dev.synod.coordination", "dev.synod.node")
                .stream()
                .flatMap(type -> type.getFields().stream())
                .map(field -> field.reflect())
                .filter(HashKeysTest::canBeFlooded)
                .map(field -> field.getDeclaringClass().getSimpleName() + "." + field.getName());

        assertThat(others).containsExactlyInAnyOrderElementsOf(HARMLESS.keySet());
    }

    private static boolean canBeFlooded(Field field) {
        return Set.of(Map.class, SequencedMap.class, Set.class).contains(field.getType())
                && field.getGenericType() instanceof ParameterizedType table
                && table.getActualTypeArguments()[0] instanceof Class<?> key
                && (key.isInterface() || key == Object.class || (key.isRecord() && !isComparable(key)));
    }

    private static boolean isComparable(Class<?> key) {
        return Comparable.class.isAssignableFrom(key);
    }
}

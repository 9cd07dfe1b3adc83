package dev.synod.spring.internal.partition;

import dev.synod.spring.PartitionKeys;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** From where a group gets its keys. */
sealed interface KeySource {

    /** It takes 50 instances to own so many, and each of them reads all keys at each change. */
    int LARGEST_COUNT = 45_000;

    record Fixed(Set<String> keys) implements KeySource {}

    record Counted(int count) implements KeySource {}

    record OfBean(Class<? extends PartitionKeys> type, Duration every) implements KeySource {}

    /**
     * Reads an annotation; empty if it leaves the keys to another one.
     *
     * @throws MisusedAnnotationException if it has several sources, or one without keys
     */
    static Optional<KeySource> of(Partitioned annotation, Method method, AnnotationTexts texts) {
        boolean hasKeys = annotation.keys().length > 0;
        boolean hasCount = annotation.count() != 0;
        boolean hasBean = annotation.keysFrom() != PartitionKeys.class;
        if (Stream.of(hasKeys, hasCount, hasBean).filter(given -> given).count() > 1) {
            throw new MisusedAnnotationException(
                    method, "has more than one of keys, count and keysFrom", "Keep one of them.");
        }
        return hasKeys ? Optional.of(listed(annotation, method, texts))
                : hasCount ? Optional.of(counted(annotation.count(), method))
                : hasBean ? Optional.of(ofBean(annotation, method, texts)) : Optional.empty();
    }

    private static KeySource listed(Partitioned annotation, Method method, AnnotationTexts texts) {
        if (Stream.of(annotation.keys()).anyMatch(text -> text.contains("#{"))) {
            throw new MisusedAnnotationException(
                    method,
                    "has an expression in keys, which takes only texts and placeholders",
                    "Let the bean implement PartitionKeys, and name its class in keysFrom.");
        }
        var keys = Stream.of(annotation.keys())
                .flatMap(text -> texts.values("keys", text, method).stream())
                .collect(Collectors.toSet());
        if (keys.isEmpty() || keys.stream().anyMatch(key -> key.contains("${"))) {
            throw new MisusedAnnotationException(
                    method,
                    "has keys = '" + String.join(",", annotation.keys()) + "', which names no keys",
                    "Write them, or define the setting as a list, or with commas between them: acme,globex.");
        }
        return new Fixed(keys);
    }

    private static KeySource counted(int count, Method method) {
        if (count < 1 || count > LARGEST_COUNT) {
            throw new MisusedAnnotationException(
                    method,
                    "has count = " + count + ", which is not from 1 to " + LARGEST_COUNT,
                    "Choose a few times as many keys as you will have instances.");
        }
        return new Counted(count);
    }

    private static KeySource ofBean(Partitioned annotation, Method method, AnnotationTexts texts) {
        var every = texts.duration("refreshEvery", annotation.refreshEvery(), method);
        if (every.isZero()) {
            throw new MisusedAnnotationException(
                    method, "has refreshEvery = 0, so its bean would be asked all the time", "Write 1s or more.");
        }
        return new OfBean(annotation.keysFrom(), every);
    }
}

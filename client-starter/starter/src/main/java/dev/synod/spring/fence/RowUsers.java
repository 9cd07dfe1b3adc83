package dev.synod.spring.fence;

import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.NameTemplate;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Knows whether a lock, a job or an election uses each guard row. A row must serve only one of them: a leader keeps its
 * token for long, and the next grant of a lock with the same row would reject it until it loses the lead.
 */
final class RowUsers {

    /** The annotations that give a token, the innermost first. */
    private static final List<Class<? extends Annotation>> KINDS =
            List.of(DistributedLock.class, OncePerCluster.class, LeaderOnly.class);

    private final AnnotationTexts texts;
    private final UnaryOperator<String> inNamespace;
    private final Map<Row, User> users = new ConcurrentHashMap<>();

    private record Row(FenceGuard database, String name) {}

    private record User(Class<?> kind, Method method) {}

    /** @param inNamespace gives the name that a job or an election has in the cluster */
    RowUsers(AnnotationTexts texts, UnaryOperator<String> inNamespace) {
        this.texts = texts;
        this.inNamespace = inNamespace;
    }

    /**
     * Notes the row of a fenced method. That of a method with its caller's token is not known before the call.
     *
     * @param ownRow the name in its {@code @Fenced}
     * @throws MisusedAnnotationException if another kind of annotation uses the row
     */
    void add(Method method, Optional<NameTemplate> ownRow, FenceGuard database) {
        var annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        for (var kind : KINDS) {
            if (annotations.isPresent(kind)) {
                ownRow.map(RowUsers::written)
                        .or(() -> defaultRow(annotations.get(kind), method))
                        .ifPresent(name -> add(new Row(database, name), new User(kind, method)));
                return;
            }
        }
    }

    /** Empty for a job without a name, which is named after its method. */
    private Optional<String> defaultRow(MergedAnnotation<?> annotation, Method method) {
        return Optional.of(annotation.getString("value"))
                .filter(name -> !name.isEmpty())
                .map(name -> written(texts.name(name, method)))
                .map(name -> annotation.getType() == DistributedLock.class ? name : inNamespace.apply(name));
    }

    private static String written(NameTemplate name) {
        return name.isConstant() ? name.of(new Object[0]) : name.toString();
    }

    private void add(Row row, User user) {
        var first = users.putIfAbsent(row, user);
        if (first != null && first.kind() != user.kind()) {
            throw new MisusedAnnotationException(
                    user.method(),
                    "uses the guard row '" + row.name() + "' with the tokens of @" + user.kind().getSimpleName()
                            + ", and " + MisusedAnnotationException.named(first.method()) + " with those of @"
                            + first.kind().getSimpleName() + ". The newest token would reject the other's valid holder",
                    "Give one of them a row of its own, such as @Fenced(\"" + row.name() + "-2\").");
        }
    }
}

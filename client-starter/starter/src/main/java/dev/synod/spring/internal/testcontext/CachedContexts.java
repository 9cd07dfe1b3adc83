package dev.synod.spring.internal.testcontext;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The contexts that Spring keeps for later tests. Synod is paused in those that no test uses: they would relay the
 * events of the context under test into their own clusters, or take its leads and firings. Spring 7 pauses them too.
 */
final class CachedContexts {

    /** Spring's cache is static too, and gives its listeners no place for what concerns all contexts. */
    static final CachedContexts OF_JVM = new CachedContexts();

    /** Those that a test has used. One that is still starting is never paused. */
    private final Set<TestedContext> used = new LinkedHashSet<>();

    /** By test class. There are several with {@code @Nested}, and if tests run in parallel. */
    private final Map<Class<?>, List<TestedContext>> inUse = new HashMap<>();

    private List<TestedContext> current = List.of();
    private boolean mayPause = true;

    synchronized void enter(Class<?> test, TestedContext context) {
        inUse.put(test, context.withParents());
        used.addAll(context.withParents());
        turnTo(context);
    }

    synchronized void leave(Class<?> test) {
        inUse.remove(test);
    }

    synchronized void turnTo(TestedContext context) {
        var before = current;
        var next = context.withParents();
        current = next;
        used.removeIf(TestedContext::isClosed);
        used.stream()
                .filter(other -> mayPause && !next.contains(other))
                .filter(other -> inUse.values().stream().noneMatch(busy -> busy.contains(other)))
                .forEach(TestedContext::pause);
        next.stream().filter(one -> used.contains(one) && !before.contains(one)).forEach(TestedContext::returned);
        for (int i = next.size() - 1; i >= 0; i--) {
            next.get(i).resume();
        }
    }

    /** For a test that does not tell when it begins, and so could meet a paused context. */
    synchronized void pauseNoMore() {
        mayPause = false;
        used.removeIf(TestedContext::isClosed);
        List.copyOf(used).forEach(TestedContext::resume);
    }
}

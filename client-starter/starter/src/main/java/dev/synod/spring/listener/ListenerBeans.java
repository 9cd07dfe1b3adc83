package dev.synod.spring.listener;

import dev.synod.client.internal.Naming;
import dev.synod.spring.CausalListener;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.wiring.ElectionUser;
import dev.synod.spring.json.ApplicationJson;
import dev.synod.spring.listener.SynodListenerProperties.Place;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/** Finds the methods with {@link CausalListener}, and checks at start-up that they can work. */
final class ListenerBeans implements SmartInitializingSingleton, ElectionUser {

    static final String ELECTION = Naming.LISTENER;

    private static final int USUAL_ATTEMPTS = 3;

    private final ConfigurableListableBeanFactory beans;
    private final AnnotationTexts texts;
    private final List<Listener> found = new ArrayList<>();

    ListenerBeans(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        texts = new AnnotationTexts(beans);
    }

    /** All listeners; empty until the beans have been created. */
    List<Listener> all() {
        return List.copyOf(found);
    }

    @Override
    public List<String> elections() {
        return all().stream().map(Listener::election).toList();
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (var bean : beans.getBeanNamesForType(Object.class, true, false)) {
            // The proxy of a scoped bean has the methods too, so this looks at the target class.
            var target = AutoProxyUtils.determineTargetClass(beans, bean);
            if (target != null && AnnotationUtils.isCandidateClass(target, CausalListener.class)) {
                look(bean, ClassUtils.getUserClass(target));
            }
        }
    }

    private void look(String bean, Class<?> target) {
        BeanMethods.select(target, method -> AnnotatedElementUtils.findMergedAnnotation(method, CausalListener.class))
                .forEach((method, annotation) -> found.add(listener(bean, target, method, annotation)));
    }

    private Listener listener(String bean, Class<?> target, Method method, CausalListener annotation) {
        requireReached(method);
        requireDoneOnReturn(method, target);
        requireCalledEachTime(method);
        if (!beans.isSingleton(bean)) {
            throw new MisusedAnnotationException(
                    method,
                    "belongs to the bean " + bean + ", which is not a singleton, so no single instance can be called",
                    "Move the method to a singleton bean.");
        }
        requireStore(method);
        var topic = resolved(method, "topic", annotation.topic());
        var origin = new ListenerOrigin(texts.constant("${spring.application.name:}"), bean, method.getName());
        var name = name(origin, method, annotation);
        found.stream().filter(other -> other.name().equals(name)).findAny().ifPresent(other -> {
            throw new MisusedAnnotationException(
                    method,
                    "has the same listener name as " + other.method() + ": " + name,
                    "Give one of them another name. Otherwise they would share one cursor.");
        });
        var called = ListenerMethod.of(beans.getBean(bean), method, target, ApplicationJson.in(beans));
        return new Listener(
                topic, name, origin, types(method, annotation), annotation.from(), annotation.whenTrimmed(),
                poison(method, annotation, topic, name), called);
    }

    private List<String> types(Method method, CausalListener annotation) {
        var types = new LinkedHashSet<String>();
        for (var text : annotation.types()) {
            var named = texts.values("types", text, method);
            if (named.isEmpty() || named.stream().anyMatch(type -> type.contains("${"))) {
                throw new MisusedAnnotationException(
                        method,
                        "has the types " + List.of(annotation.types())
                                + ", of which one is empty or names an unknown setting",
                        "Name each type, as in types = {\"order.placed\", \"payment.*\"}.");
            }
            types.addAll(named);
            types.add(text); // a type may contain a comma
        }
        return List.copyOf(types);
    }

    private Optional<Listener.Poison> poison(Method method, CausalListener annotation, String topic, String name) {
        if (annotation.attempts() == 0 && annotation.deadLetter().isEmpty()) {
            return Optional.empty();
        }
        if (annotation.attempts() < 0) {
            throw new MisusedAnnotationException(
                    method, "has attempts = " + annotation.attempts(), "Use 1 or more, or leave it out.");
        }
        var aside = annotation.deadLetter().isEmpty()
                ? name + ".dead"
                : resolved(method, "deadLetter", annotation.deadLetter());
        if (aside.equals(topic) || aside.startsWith(Listener.RESERVED)) {
            throw new MisusedAnnotationException(
                    method,
                    "has the deadLetter '" + aside + "', which is its own topic or one of the cluster's",
                    "Name another topic, or leave it out for " + name + ".dead.");
        }
        int attempts = annotation.attempts() == 0 ? USUAL_ATTEMPTS : annotation.attempts();
        return Optional.of(new Listener.Poison(attempts, aside));
    }

    private void requireStore(Method method) {
        var store = Optional.ofNullable(beans.getBeanProvider(CausalCursor.class).getIfAvailable());
        if (store.isEmpty() && beans.getBean(SynodListenerProperties.class).cursor() == Place.DATABASE) {
            throw new MisusedAnnotationException(
                    method,
                    "cannot store its cursor: synod.client.listener.cursor is database, but there is no single"
                            + " DataSource with a transaction manager",
                    "Add spring-boot-starter-jdbc and a DataSource, define a CausalCursor bean, or set"
                            + " synod.client.listener.cursor=cluster.");
        }
        store.flatMap(CausalCursor::problem).ifPresent(problem -> {
            throw new MisusedAnnotationException(
                    method,
                    "cannot store its cursor: " + problem,
                    "Create the table with your migrations, set synod.client.cursor.initialize=always, or set"
                            + " synod.client.listener.cursor=cluster.");
        });
    }

    private String name(ListenerOrigin origin, Method method, CausalListener annotation) {
        var name = texts.constant(annotation.name()).isEmpty()
                ? origin.defaultName()
                : resolved(method, "name", annotation.name());
        if ((ELECTION + name).length() > 200 || name.startsWith(Listener.RESERVED)) {
            throw new MisusedAnnotationException(
                    method,
                    "has the listener name '" + name + "', which is too long or begins with 'synod.'",
                    "Use at most " + (200 - ELECTION.length()) + " characters, and another beginning.");
        }
        return name;
    }

    /** What is written or set must be a name. What an expression gives may be any text. */
    private String resolved(Method method, String what, String written) {
        if (written.contains("#{")) {
            return texts.constantName(written, method);
        }
        var text = texts.constant(written);
        if (!NameTemplate.isName(text)) {
            throw new MisusedAnnotationException(
                    method,
                    "is a listener with the invalid " + what + " '" + text + "'",
                    "Use 1 to 200 of the characters A-Z a-z 0-9 . _ : - and begin with a letter or a digit.");
        }
        return text;
    }

    private static void requireReached(Method method) {
        var modifiers = method.getModifiers();
        var unseen = Modifier.isPrivate(modifiers) ? "private"
                : Modifier.isStatic(modifiers) ? "static" : Modifier.isFinal(modifiers) ? "final" : "";
        if (!unseen.isEmpty()) {
            throw new MisusedAnnotationException(
                    method,
                    "is " + unseen + ". A Spring proxy cannot pass the call on to the bean, so the method would run"
                            + " without the bean's fields",
                    "Make it a public method that is neither static nor final (in Kotlin: open).");
        }
    }

    /** Rejects methods whose work continues after they return: it could fail after the cursor has moved. */
    private static void requireDoneOnReturn(Method method, Class<?> target) {
        if (!CallEnd.of(method, target).isOnReturn()
                || AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(target, Async.class)) {
            throw new MisusedAnnotationException(
                    method,
                    "returns before its work is done, so the next event would come too early",
                    "Wait for the work in the method, for example with join() or block(), and remove @Async.");
        }
    }

    /** Rejects annotations that may skip a call: the event would be lost. */
    private static void requireCalledEachTime(Method method) {
        var lock = AnnotatedElementUtils.findMergedAnnotation(method, DistributedLock.class);
        var limit = AnnotatedElementUtils.findMergedAnnotation(method, ClusterConcurrencyLimit.class);
        @Nullable String skips = Stream.of(LeaderOnly.class, OncePerCluster.class)
                .filter(annotation -> AnnotatedElementUtils.hasAnnotation(method, annotation))
                .map(annotation -> "@" + annotation.getSimpleName())
                .findAny()
                .orElse(lock != null && lock.otherwise() != Otherwise.FAIL ? "@DistributedLock"
                        : limit != null && limit.otherwise() != Otherwise.FAIL ? "@ClusterConcurrencyLimit" : null);
        if (skips != null) {
            throw new MisusedAnnotationException(
                    method,
                    "is a listener, but " + skips + " may skip calls, and their events would be lost",
                    "Remove " + skips + ": only one process calls a listener anyway. Or use @DistributedLock with"
                            + " otherwise = FAIL: the event is then delivered again.");
        }
    }
}

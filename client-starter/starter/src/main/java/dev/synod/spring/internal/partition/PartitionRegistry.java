package dev.synod.spring.internal.partition;

import dev.synod.api.PartitionNames;
import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.client.Partitions;
import dev.synod.client.internal.Timers;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.schedule.ScheduleReader;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** The groups of partitions that the application's annotations name. */
public final class PartitionRegistry {

    private final AnnotationTexts texts;
    private final Map<String, GroupParticipation> byName = new ConcurrentSkipListMap<>();

    private final Map<GroupParticipation, Attendance> attendances = new ConcurrentHashMap<>();

    /** Brings a group that is found late to where the others are. */
    private volatile Consumer<GroupParticipation> catchUp = group -> {};

    public PartitionRegistry(AnnotationTexts texts) {
        this.texts = texts;
    }

    /**
     * What the groups need once the context has started.
     *
     * @param prefix of the application's namespace
     * @param patience how long the first call waits for this instance's share
     */
    public record Ports(
            Supplier<Partitions> partitions,
            BeanFactory beans,
            Timers timers,
            Executor threads,
            String prefix,
            Duration patience) {}

    /** Returns the annotation's group, which learns its keys from it. */
    GroupParticipation of(Partitioned annotation, Method method) {
        if (annotation.name().isEmpty()) {
            throw new MisusedAnnotationException(
                    method, "is @Partitioned without a name", "Name the group of keys: name = \"tenants\".");
        }
        var name = texts.constantName(annotation.name(), method);
        var group = byName.computeIfAbsent(name, first -> new GroupParticipation(name, method));
        KeySource.of(annotation, method, texts).ifPresent(source -> group.keysFrom(source, method));
        if (ScheduleReader.isScheduled(method)) {
            attendance(group).expectSchedule();
        }
        catchUp.accept(group);
        return group;
    }

    Attendance attendance(GroupParticipation group) {
        return attendances.computeIfAbsent(group, Attendance::new);
    }

    /** Finds the beans that hear of keys, and creates those that are lazy. */
    public void addListeners(ConfigurableListableBeanFactory beans) {
        var listeners = List.of(beans.getBeanNamesForType(PartitionListener.class, true, false));
        for (var name : beans.getBeanDefinitionNames()) {
            if (listeners.contains(name)) {
                addListener(name, beans);
            } else if (!name.startsWith("scopedTarget.")
                    && beans.findAnnotationOnBean(name, Partitioned.class, false) != null) {
                throw new MisusedAnnotationException(
                        "The bean " + name,
                        "has @Partitioned on its class, but is no PartitionListener, so it would hear of no key",
                        "Implement PartitionListener, or put the annotation on a method.");
            }
        }
    }

    /** A listener without any annotation is left to the application, which may pass it to {@link Partitions#join}. */
    private void addListener(String name, ConfigurableListableBeanFactory beans) {
        Class<?> target = AutoProxyUtils.determineTargetClass(beans, name);
        Class<?> type = target == null ? PartitionListener.class : ClassUtils.getUserClass(target);
        var ofClass = AnnotatedElementUtils.findMergedAnnotation(type, Partitioned.class);
        var annotations = ofClass != null
                ? Map.of(ClassUtils.getMethod(type, "assigned", Partition.class), ofClass)
                : BeanMethods.select(
                        type, method -> AnnotatedElementUtils.findMergedAnnotation(method, Partitioned.class));
        annotations.entrySet().stream()
                .map(annotated -> of(annotated.getValue(), annotated.getKey()))
                .distinct()
                .forEach(group -> group.add(beans.getBean(name, PartitionListener.class)));
    }

    /** The elections in which this process stands as a member. */
    public List<String> elections() {
        return byName.keySet().stream().map(PartitionNames::ofMembers).toList();
    }

    /**
     * Called when the context starts. From now on, a call of a partitioned method may join its group.
     *
     * @throws MisusedAnnotationException if a group has no keys, or no valid name
     */
    public void start(Ports ports) {
        forAll(group -> attendance(group).start(ports));
    }

    /** Joins all groups: the application is ready. */
    public void join() {
        forAll(catchUp.andThen(group -> attendance(group).join()));
    }

    private void forAll(Consumer<GroupParticipation> step) {
        catchUp = step;
        byName.values().forEach(step);
    }

    /** Lets no more calls begin, and hands each key on when its work has ended. Does not wait. */
    public void leave() {
        catchUp = group -> {};
        byName.values().forEach(group -> attendance(group).leave());
    }

    /** The groups that were left, but whose work still runs. */
    public List<String> unfinished() {
        return byName.entrySet().stream()
                .filter(group -> !group.getValue().isFinished())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Stops the running calls that have asked for it by {@code whenLost}. */
    public void interrupt() {
        byName.values().forEach(GroupParticipation::interrupt);
    }
}

package dev.synod.spring.internal.schedule;

import dev.synod.client.Runs;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.call.Polling;
import dev.synod.spring.internal.schedule.BeanMethod.Target;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Knows all scheduled work of the application, and starts and stops it with the context. */
public final class Runner {

    /** With which Spring begins the name of a scoped bean; the name itself is that of its proxy. */
    private static final String SCOPED = "scopedTarget.";

    private final Ports ports;
    private final AnnotationTexts texts;
    private final DueWatcher watcher;
    private final Map<Target, String> beanNames = new ConcurrentHashMap<>();
    private final Map<BeanMethod, ScheduledWork> byMethod = new ConcurrentHashMap<>();

    /**
     * The work whose beans are ready. A newer instance of a bean, in a scope such as refresh, replaces the one before.
     */
    private final Map<String, ScheduledWork> byName = new ConcurrentSkipListMap<>();

    /** The triggers whose beans are not ready yet. Guarded by this. */
    private final List<SpringTask> early = new ArrayList<>();

    private volatile CallThreads threads = CallThreads.PLAIN;
    private volatile Supplier<@Nullable ObservationRegistry> observations = () -> null;
    private volatile Limit runs = Limit.of(Integer.MAX_VALUE);
    private volatile boolean isNeeded;
    private volatile boolean isRunning;

    /**
     * The beans that scheduled work uses. Each is looked up on first use.
     *
     * @param clock tells when a firing is due
     * @param threads for requests to Synod
     * @param newThreads a new thread for each task. A pool would pass the tenant of one call on to the next
     */
    public record Ports(
            Supplier<Runs> runs, Supplier<Timers> timers, Clock clock, Executor threads, Executor newThreads) {}

    public Runner(Ports ports, AnnotationTexts texts) {
        this.ports = ports;
        this.texts = texts;
        watcher = new DueWatcher(ports, () -> byName);
    }

    public Ports ports() {
        return ports;
    }

    public AnnotationTexts texts() {
        return texts;
    }

    // ---- which work there is

    /** Notes that the application has scheduled work, perhaps in a bean that is created later. */
    public void expect() {
        isNeeded = true;
    }

    boolean isNeeded() {
        return isNeeded;
    }

    /** Remembers a bean's name, which may be part of the names of its work. */
    public void named(Object bean, String name) {
        beanNames.putIfAbsent(Target.of(bean), name.startsWith(SCOPED) ? name.substring(SCOPED.length()) : name);
    }

    /** Empty if Spring has not told it. */
    public String beanName(@Nullable Object bean) {
        return beanNames.getOrDefault(Target.of(bean), "");
    }

    /**
     * The name of a method if no annotation names it. It does not depend on whether the class has other beans: the next
     * release may have more of them.
     */
    public String nameOf(Method method, @Nullable Object bean, Class<?> target) {
        var type = ClassUtils.getUserClass(target);
        var name = type.getName().replace('$', '.') + "." + method.getName();
        var ofClass = List.of(
                "",
                type.getName(),
                type.getName() + "#0",
                ClassUtils.getShortNameAsProperty(type),
                StringUtils.uncapitalizeAsProperty(ClassUtils.getShortName(type)));
        if (!ofClass.contains(beanName(bean))) {
            return KeyNames.of(name + "." + beanName(bean));
        }
        // KeyNames would rename a job whose valid name ends with an underscore.
        return NameTemplate.isName(name) ? name : KeyNames.of(name);
    }

    /** The names of the work whose beans are ready. */
    public Set<String> names() {
        return Set.copyOf(byName.keySet());
    }

    /** The work of a bean's method, which is created at its first use. */
    public <T extends ScheduledWork> T work(@Nullable Object bean, Method method, Class<T> kind, Supplier<T> create) {
        var key = new BeanMethod(Target.of(bean), method);
        var known = byMethod.get(key);
        return kind.cast(known != null ? known : byMethod.computeIfAbsent(key, first -> create.get()));
    }

    /** Called when the bean of some work is ready. From now on, the runner may call it through this proxy. */
    public synchronized void calledOn(ScheduledWork work, Object bean) {
        work.calledOn(bean);
        var before = byName.put(work.name(), work);
        if (before != null && !before.equals(work) && !before.isScheduled()) {
            byMethod.values().remove(before);
        }
        early.removeIf(this::bind);
        changed(work);
    }

    /** Schedules work that Spring does not know. It replaces the work of the same name. */
    public synchronized void schedule(ScheduledWork work, Object bean, Optional<Trigger> trigger) {
        Optional.ofNullable(byName.get(work.name())).ifPresent(before -> before.tickers().forEach(before::cancel));
        byMethod.put(new BeanMethod(Target.of(bean), work.method()), work);
        trigger.ifPresent(work::schedule);
        calledOn(work, bean);
    }

    synchronized void schedule(SpringTask task) {
        if (!bind(task)) {
            early.add(task);
        }
    }

    /** Spring does not tell whose publisher it has scheduled. But it gives all beans of a class the same triggers. */
    private boolean bind(SpringTask task) {
        var found = byMethod.entrySet().stream()
                .filter(entry -> task.isOf(entry.getKey()) && entry.getValue().hasBean())
                .map(Map.Entry::getValue)
                .filter(work -> task.runnable().isPresent() || lacks(work, task.trigger()))
                .min(Comparator.comparingInt(work -> work.tickers().size()));
        found.ifPresent(work -> work.schedule(task));
        return found.isPresent();
    }

    private boolean lacks(ScheduledWork work, Trigger trigger) {
        return work.equals(byName.get(work.name()))
                && work.tickers().stream().noneMatch(ticker -> ticker.trigger().isLike(trigger));
    }

    synchronized void changed(ScheduledWork work) {
        if (isRunning && work.hasBean()) {
            work.tickers().forEach(Ticker::start);
            work.scheduleChanged();
            watcher.restart();
        }
    }

    // ---- where it runs

    void use(CallThreads ofSpring, Supplier<@Nullable ObservationRegistry> registry) {
        threads = ofSpring;
        observations = registry;
    }

    CallThreads threads() {
        return threads;
    }

    ObservationRegistry observations() {
        return Objects.requireNonNullElse(observations.get(), ObservationRegistry.NOOP);
    }

    /** How many runs of jobs this instance works on at once. */
    public Limit runs() {
        return runs;
    }

    // ---- start and stop

    public boolean isRunning() {
        return isRunning;
    }

    /** Called when the context starts. From now on, triggers are due. */
    public synchronized void start(int runsAtOnce) {
        runs = Limit.of(runsAtOnce);
        isRunning = true;
        byMethod.values().forEach(this::changed);
    }

    /** Called when the application is ready. From now on, it takes the firings that wait in the cluster too. */
    public void watch() {
        watcher.start();
    }

    /** Begins no more calls. Those that have begun go on. */
    public synchronized void stop() {
        isRunning = false;
        watcher.stop();
        byMethod.values().forEach(work -> work.tickers().forEach(Ticker::stop));
    }

    /** Waits for the running calls as Spring's pool waits for its tasks when it stops, if they run in its place. */
    public void awaitCalls(Duration patience) {
        threads.pool().filter(pool -> !letsTasksComplete(pool)).ifPresent(pool -> awaitEnd(patience));
    }

    /** Ends them as that pool does when it is destroyed: {@code spring.task.scheduling.shutdown}. */
    public void endCalls() {
        threads.pool().ifPresent(pool -> {
            if (!letsTasksComplete(pool)) {
                byMethod.values().forEach(work -> work.calls().interruptAll());
            }
            awaitEnd(Duration.ofMillis(CallThreads.field(pool, "awaitTerminationMillis", Long.class).orElseThrow()));
        });
    }

    private static boolean letsTasksComplete(ThreadPoolTaskScheduler pool) {
        return CallThreads.field(pool, "waitForTasksToCompleteOnShutdown", Boolean.class).orElseThrow();
    }

    private void awaitEnd(Duration patience) {
        Polling.until(() -> byMethod.values().stream().allMatch(work -> work.calls().areOver()), patience);
    }
}

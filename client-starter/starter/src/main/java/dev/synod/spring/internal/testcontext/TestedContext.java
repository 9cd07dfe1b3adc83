package dev.synod.spring.internal.testcontext;

import dev.synod.spring.internal.call.PhasedLifecycle;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** A bean that only the application context of a test has. Not for applications. */
public final class TestedContext extends PhasedLifecycle {

    private static final String BEAN = "synodTestedContext";
    private static final String JDBC = "org.springframework.jdbc.core.JdbcTemplate";

    private final ConfigurableApplicationContext context;
    private final CachedContexts all;
    private List<PhasedLifecycle> paused = List.of();
    private volatile boolean hasOwnCluster;

    private TestedContext(ConfigurableApplicationContext context, CachedContexts all) {
        super(Integer.MIN_VALUE);
        this.context = context;
        this.all = all;
    }

    static void mark(ConfigurableApplicationContext context, CachedContexts all) {
        context.getBeanFactory().registerSingleton(BEAN, new TestedContext(context, all));
    }

    /** Empty outside a test. */
    public static Optional<TestedContext> of(BeanFactory beans) {
        return beans.containsBean(BEAN) ? Optional.of(beans.getBean(BEAN, TestedContext.class)) : Optional.empty();
    }

    /** Says that no other context uses this one's cluster, although they may use its database. */
    public void noteOwnCluster() {
        hasOwnCluster = true;
    }

    /** Whether tokens and sequences that other contexts leave in the database mean nothing in this one. */
    public boolean hasOwnCluster() {
        return hasOwnCluster;
    }

    /** Comes before the session opens: at the first start, and when Spring 7 restarts a context that it has paused. */
    @Override
    protected void begin() {
        all.turnTo(this);
    }

    @Override
    protected void end() {
        // The other lifecycles have ended all work.
    }

    /** This context and those above it in a {@code @ContextHierarchy}. */
    List<TestedContext> withParents() {
        return Stream.<ApplicationContext>iterate(context, one -> one != null, ApplicationContext::getParent)
                .flatMap(one -> of(one).stream())
                .toList();
    }

    boolean isClosed() {
        return !context.isActive();
    }

    /** Called when the tests come back from another context. */
    void returned() {
        if (hasOwnCluster && ClassUtils.isPresent(JDBC, TestedContext.class.getClassLoader())) {
            ForeignRows.delete(context);
        }
    }

    /** Stops Synod's beans only: the application's may not survive a stop. */
    void pause() {
        if (isRunning()) {
            paused = context.getBeansOfType(PhasedLifecycle.class, false, false).values().stream()
                    .filter(PhasedLifecycle::isRunning)
                    .sorted(Comparator.comparingInt(PhasedLifecycle::getPhase))
                    .toList();
            for (int i = paused.size() - 1; i >= 0; i--) {
                paused.get(i).stop();
            }
        }
    }

    void resume() {
        var stopped = paused;
        paused = List.of();
        stopped.forEach(PhasedLifecycle::start);
    }
}

package dev.synod.test;

import dev.synod.client.SynodClient;
import dev.synod.client.internal.Timers;
import dev.synod.spring.Jobs;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.schedule.SpringScheduling;
import dev.synod.spring.internal.testcontext.TestedContext;
import dev.synod.spring.internal.wiring.ClientExecutors;
import java.time.Clock;
import java.time.ZoneId;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** Replaces the starter's client, clock and threads by those of the test's cluster. */
@Configuration(proxyBeanMethods = false)
@Import({SynodTestConfiguration.LastConfigurer.class, SynodInSlices.class})
class SynodTestConfiguration {

    @Bean
    SynodControl synodControl(Environment environment, ObjectProvider<Jobs> jobs) {
        var settings = Binder.get(environment).bindOrCreate("synod.client", SynodProperties.class);
        return SynodControl.begin(settings.ttl(), settings.naming(environment), jobs::getObject);
    }

    @Bean
    SynodClient synodTestClient(SynodControl control, BeanFactory beans) {
        TestedContext.of(beans).ifPresent(TestedContext::noteOwnCluster);
        return control.client();
    }

    @Bean
    Timers synodTestTimers(SynodControl control) {
        return control.timers();
    }

    @Bean
    ClientExecutors synodTestThreads(SynodControl control) {
        return ClientExecutors.of(control.executor());
    }

    /**
     * Ends a pause and a cut before anything else stops. The shutdown would wait in real time for threads that stand
     * still. And if Spring restarts a cached context, the start would wait forever for a session.
     */
    @Bean
    SmartLifecycle synodPauseLifecycle(SynodControl control) {
        return new PhasedLifecycle(SmartLifecycle.DEFAULT_PHASE) {
            @Override
            protected void end() {
                control.reconnect();
                control.endPause();
            }
        };
    }

    /** Not a default candidate, so that it does not compete with the application's own {@code Clock}. */
    @Bean(name = SynodAutoConfiguration.CLOCK, defaultCandidate = false)
    Clock synodClock(SynodControl control) {
        return control.clock();
    }

    /** A bean, so that it is intercepted as the application's own schedulers are, for example by ShedLock. */
    @Bean(defaultCandidate = false)
    TaskScheduler synodScheduler(SynodControl control) {
        // As in Spring's schedulers, a cron expression without a zone means the JVM's zone.
        return new VirtualScheduler(control.timers(), control.clock().withZone(ZoneId.systemDefault()));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static BeanPostProcessor synodDatabaseFaults(ObjectProvider<SynodControl> control) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof DataSource real ? control.getObject().faults().before(real) : bean;
            }
        };
    }

    /** Runs {@code @Scheduled} methods in the test's time. Schedulers that the application injects are not replaced. */
    record VirtualScheduling(
            @Qualifier("synodScheduler") TaskScheduler scheduler, ObjectProvider<SpringScheduling> synod)
            implements SchedulingConfigurer {

        @Override
        public void configureTasks(ScheduledTaskRegistrar registrar) {
            registrar.setTaskScheduler(scheduler);
            synod.ifAvailable(runner -> runner.configureTasks(registrar)); // it may have come before this one
        }
    }

    /** Defines {@link VirtualScheduling} after the application's beans: the last configurer chooses the scheduler. */
    static final class LastConfigurer implements DeferredImportSelector {

        @Override
        public String[] selectImports(AnnotationMetadata importing) {
            return new String[] {VirtualScheduling.class.getName()};
        }
    }
}

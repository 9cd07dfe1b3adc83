package dev.synod.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.MisusedAnnotationException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.scheduling.annotation.Scheduled;

/** Has each of several beans with the same scheduled method its own job, or is the application refused? */
class SeveralBeansTest {

    private static final String JOB = "dev.synod.spring.boot.SeveralBeansTest.";

    private final FakeCluster cluster = new FakeCluster();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(FakeCluster.class, () -> cluster)
            .withPropertyValues(SynodAutoConfigurationTest.NOBODY);

    @Test
    void twoBeansOfOneClassHaveTwoJobs() {
        runner.withBean("north", Importer.class)
                .withBean("south", Importer.class)
                .run(context -> {
                    context.getBean("north", Importer.class).load();
                    cluster.runs.clear(); // the fake knows one run for each firing
                    context.getBean("south", Importer.class).load();
                    assertThat(cluster.story)
                            .containsExactly(
                                    "claimed " + JOB + "Importer.load.north",
                                    "succeeded " + JOB + "Importer.load.north",
                                    "claimed " + JOB + "Importer.load.south",
                                    "succeeded " + JOB + "Importer.load.south");
                });
    }

    /** An interface's proxy has other methods than the class. */
    @Test
    void theSameThroughInterfaces() {
        runner.withPropertyValues("spring.aop.proxy-target-class=false")
                .withBean("north", Loads.class, Loading::new)
                .withBean("south", Loads.class, Loading::new)
                .run(context -> {
                    context.getBean("north", Loads.class).load();
                    cluster.runs.clear();
                    context.getBean("south", Loads.class).load();
                    assertThat(cluster.story)
                            .contains(
                                    "succeeded " + JOB + "Loading.load.north",
                                    "succeeded " + JOB + "Loading.load.south");
                });
    }

    /** So that the name does not change when a second bean is added. */
    @Test
    void theOnlyBeanOfItsNameHasTheNameOfItsClass() {
        var names = new String[] {
            "importer", "severalBeansTest.Importer", Importer.class.getName(), "scopedTarget.importer"
        };
        for (var name : names) {
            cluster.story.clear();
            cluster.runs.clear();
            runner.withBean(name, Importer.class).run(context -> {
                context.getBean(Importer.class).load();
                assertThat(cluster.story).contains("succeeded " + JOB + "Importer.load");
            });
        }
    }

    @Test
    void twoBeansWithOneNameForTheirJobAreRefused() {
        runner.withBean("north", Named.class)
                .withBean("south", Named.class)
                .run(context -> assertThat(requireNonNull(context.getStartupFailure()))
                        .isInstanceOf(MisusedAnnotationException.class)
                        .hasMessageContaining("has the same job name as")
                        .hasMessageContaining("'north'")
                        .hasMessageContaining("'south'"));
    }

    @Test
    void aNameThatTwoClassesInheritIsRefused() {
        runner.withBean(Invoices.class)
                .withBean(Reminders.class)
                .run(context -> assertThat(requireNonNull(context.getStartupFailure()))
                        .isInstanceOf(MisusedAnnotationException.class)
                        .hasMessageContaining("has the same job name as"));
    }

    @Test
    void ofAPrototypeNobodyKnowsWhichInstanceRuns() {
        runner.withBean(
                        "importer",
                        Importer.class,
                        Importer::new,
                        definition -> definition.setScope(BeanDefinition.SCOPE_PROTOTYPE))
                .run(context -> assertThat(requireNonNull(context.getStartupFailure()))
                        .hasMessageContaining("is a prototype"));
    }

    /** As in Spring Cloud's refresh scope. Calls of the new schedule would belong to a firing that is over. */
    @Test
    void aNewInstanceOfAScopedBeanBringsItsSchedule() {
        var scope = new SimpleThreadScope();
        runner.withInitializer(context -> context.getBeanFactory().registerScope("refresh", scope))
                .withPropertyValues("import.cron=0 0 0 1 1 *")
                .withBean("importer", Refreshed.class, Refreshed::new, definition -> definition.setScope("refresh"))
                .run(context -> {
                    context.getBean(Refreshed.class).load();
                    TestPropertyValues.of("import.cron=-").applyTo(context);
                    scope.remove("importer");

                    context.getBean(Refreshed.class).load();

                    assertThat(cluster.runs).hasSize(2);
                });
    }

    static class Refreshed {
        @OncePerCluster
        @Scheduled(cron = "${import.cron}")
        public void load() {}
    }

    static class Importer {
        @OncePerCluster
        @Scheduled(cron = "0 0 2 * * *")
        public void load() {}
    }

    interface Loads {
        void load();
    }

    static class Loading implements Loads {
        @Override
        @OncePerCluster
        @Scheduled(cron = "0 0 2 * * *")
        public void load() {}
    }

    static class Named {
        @OncePerCluster("import")
        @Scheduled(cron = "0 0 2 * * *")
        public void load() {}
    }

    static class Mail {
        @OncePerCluster("mail")
        @Scheduled(cron = "0 0 2 * * *")
        public void send() {}
    }

    static class Invoices extends Mail {}

    static class Reminders extends Mail {}
}

package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ClaimRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.Event;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Elections;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.embedded.VirtualTimers;
import dev.synod.spring.CausalListener;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.adapter.SynodAdapterAutoConfiguration;
import dev.synod.spring.adapter.SynodLeaderInitiator;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.wiring.ClientExecutors;
import dev.synod.spring.listener.SynodListenerAutoConfiguration;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Applications that have the same names, and instances that have different schedules, in one cluster. */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
class TwoApplicationsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration TTL = Duration.ofSeconds(10);

    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);
    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    @AfterEach
    void close() {
        started.forEach(ConfigurableApplicationContext::close);
        cluster.close();
        CausalContextHolder.replace(CausalContext.EMPTY);
    }

    @EnableScheduling
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        SynodAutoConfiguration.class,
        SynodAdapterAutoConfiguration.class,
        SynodListenerAutoConfiguration.class
    })
    static class Application {}

    /** The names of the leases under which an instance has worked. */
    record Work(List<String> leases) {}

    static class Job {

        private final Work work;

        Job(Work work) {
            this.work = work;
        }

        @Scheduled(cron = "${cron:0 * * * * *}", zone = "${zone:UTC}")
        @OncePerCluster("cleanup")
        public void clean() {
            work.leases().add(CurrentLease.current().orElseThrow().name());
        }
    }

    static class Leader {

        private final Work work;

        Leader(Work work) {
            this.work = work;
        }

        @Scheduled(cron = "0 * * * * *")
        @LeaderOnly("cleanup")
        public void clean() {
            work.leases().add(CurrentLease.current().orElseThrow().name());
        }
    }

    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    static class Migrated {

        private final Work work;

        Migrated(Work work) {
            this.work = work;
        }

        @Scheduled(cron = "0 * * * * *")
        @SchedulerLock(name = "cleanup", lockAtLeastFor = "5s")
        public void clean() {
            work.leases().add(CurrentLease.current().orElseThrow().name());
        }
    }

    @LeaderOnly("cleanup")
    static class Poller implements SmartLifecycle {

        private volatile boolean isRunning;

        @Override
        public void start() {
            isRunning = true;
        }

        @Override
        public void stop() {
            isRunning = false;
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }
    }

    static class Idle {}

    static class Role {

        @Bean
        SynodLeaderInitiator initiator(Elections elections, ApplicationEventPublisher events) {
            return new SynodLeaderInitiator(elections, "cleanup", events);
        }
    }

    static class Listener {

        @CausalListener(topic = "orders", name = "cleanup")
        public void on(Event event) {}
    }

    private record Instance(ConfigurableApplicationContext context, EmbeddedSynodClient client) {

        List<String> work() {
            return context.getBean(Work.class).leases();
        }

        boolean once(String name) {
            return context.getBean(Jobs.class).once(name, () -> {});
        }
    }

    private Instance start(Class<?> beans, String application, String... settings) {
        return start(cluster.connect(), beans, application, settings);
    }

    private Instance start(EmbeddedSynodClient client, Class<?> beans, String application, String... settings) {
        var context = new SpringApplicationBuilder(Application.class, beans)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties("spring.application.name=" + application, "spring.main.banner-mode=off")
                .properties(settings)
                .initializers((GenericApplicationContext fresh) -> {
                    fresh.registerBean(Work.class, () -> new Work(new CopyOnWriteArrayList<>()));
                    fresh.registerBean(SynodClient.class, () -> client);
                    fresh.registerBean(Timers.class, () -> timers);
                    fresh.registerBean(ClientExecutors.class, () -> ClientExecutors.of(timers.executor()));
                    fresh.registerBean(SynodAutoConfiguration.CLOCK, Clock.class, timers::clock);
                    fresh.registerBean(TaskScheduler.class, () -> new VirtualScheduler(timers, timers.clock()));
                })
                .run();
        started.add(context);
        timers.settle();
        return new Instance(context, client);
    }

    @SpringBootConfiguration
    static class Billing {}

    @SpringBootConfiguration
    static class Shipping {}

    @Test
    void applicationsWithoutANameAreToldApartByTheirMainClasses() {
        var billing = "spring.main.sources=" + Billing.class.getName();
        start(Job.class, "", billing);
        start(Job.class, "", billing);

        assertThatThrownBy(() -> start(Job.class, "", "spring.main.sources=" + Shipping.class.getName()))
                .rootCause()
                .hasMessageContaining("cleanup: the application " + Billing.class.getName() + " uses it");
    }

    @AutoConfigurationPackage
    static class Unnamed {

        @Scheduled(cron = "0 0 * * * *", zone = "UTC")
        @OncePerCluster
        public void settle() {}
    }

    /** A release that has jobs under the default names of classes and methods that this one lacks. */
    static class Earlier {

        @Scheduled(cron = "${cron:0 0 * * * *}", zone = "UTC")
        @OncePerCluster("${job}")
        public void run() {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev.synod.test.TwoApplicationsTest.Unnamed.close", "dev.synod.test.old.Settler.settle"})
    void aRenamedJobStopsTheStartWhileInstancesRunItUnderItsFormerName(String former) {
        var earlier = start(Earlier.class, "billing", "job=" + former);
        timers.advance(Duration.ofHours(1));

        assertThatThrownBy(() -> start(Unnamed.class, "billing"))
                .rootCause()
                .isInstanceOf(MisusedAnnotationException.class)
                .hasMessageContaining("@OncePerCluster(\"" + former + "\")");

        earlier.context().close();
        assertThat(start(Unnamed.class, "billing").context().isRunning()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "billing, dev.synod.test.old.Settler.settle, 0 30 * * * *",
        "billing, dev.synod.test.old.Mailer.send, 0 0 * * * *",
        "billing, com.example.Settler.settle, 0 0 * * * *",
        "shipping, dev.synod.test.old.Settler.settle, 0 0 * * * *"
    })
    void anotherJobIsNotTakenForItsFormerName(String application, String other, String cron) {
        start(Earlier.class, application, "job=" + other, "cron=" + cron);
        timers.advance(Duration.ofHours(1));

        assertThat(start(Unnamed.class, "billing").context().isRunning()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(classes = {Job.class, Leader.class, Role.class, Listener.class, Poller.class})
    void theSecondStopsAtItsStartAndNamesTheFirst(Class<?> beans) {
        start(beans, "billing");
        start(beans, "billing");

        assertThatThrownBy(() -> start(beans, "shipping"))
                .rootCause()
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll(
                        "cleanup: the application billing uses it",
                        beans == Listener.class ? "Give the listener another name" : "synod.client.namespace",
                        "synod.client.shared-names");
    }

    @ParameterizedTest
    @ValueSource(classes = {Job.class, Leader.class})
    void withANamespaceBothWork(Class<?> beans) {
        var billing = start(beans, "billing");
        var shipping = start(beans, "shipping", "synod.client.namespace=shipping");

        timers.advance(MINUTE.multipliedBy(2));

        assertThat(billing.work()).containsExactly("cleanup", "cleanup");
        assertThat(shipping.work()).containsExactly("shipping.cleanup", "shipping.cleanup");
    }

    @Test
    void aShedLockNameFailsAtItsFirstUseUnlessItHasANamespaceOrIsShared() {
        var billing = start(Migrated.class, "billing");
        timers.advance(MINUTE.plusSeconds(30));
        var shipping = start(Migrated.class, "shipping");
        var apart = start(Migrated.class, "mail", "synod.client.namespace=mail");
        var renamed = start(Migrated.class, "invoicing", "synod.client.shared-names=cleanup");

        assertThatThrownBy(shipping.context().getBean(Migrated.class)::clean)
                .hasMessageContainingAll("shedlock.cleanup: the application billing uses it", "add cleanup to");
        apart.context().getBean(Migrated.class).clean();
        renamed.context().getBean(Migrated.class).clean();

        assertThat(billing.work()).containsExactly("shedlock.cleanup");
        assertThat(shipping.work()).isEmpty();
        assertThat(apart.work()).containsExactly("mail.shedlock.cleanup");
        assertThat(renamed.work()).containsExactly("shedlock.cleanup");
    }

    @Test
    void aTestNamesElectionsAndJobsAsTheApplicationDoes() {
        try (var context = new SpringApplicationBuilder(SynodTestConfiguration.class, Application.class, Job.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=billing", "synod.client.namespace=billing")
                .initializers((GenericApplicationContext fresh) ->
                        fresh.registerBean(Work.class, () -> new Work(new CopyOnWriteArrayList<>())))
                .run()) {
            var control = context.getBean(SynodControl.class);
            var reports = context.getBean(Elections.class).stand("reports");
            control.advance(Duration.ofSeconds(1));
            assertThat(reports.leadership()).isPresent();

            control.otherLeads("reports");
            control.otherRuns("cleanup", control.clock().instant()).close();
            control.advance(Duration.ofSeconds(1));

            assertThat(reports.leadership()).isEmpty();
            assertThat(context.getBean(Work.class).leases()).containsExactly("billing.cleanup");
        }
    }

    @Test
    void aListenersElectionHasNoNamespaceSinceItsCursorHasNone() {
        start(Listener.class, "billing", "synod.client.namespace=billing");

        assertThat(cluster.connect().election("listener:cleanup", 0, Duration.ZERO).leader()).isPresent();
    }

    @Test
    void anAbandonedRunIsTakenOverWithinItsNamespaceOnly() {
        var shipping = start(Job.class, "shipping", "synod.client.namespace=shipping.", "cron=0 0 0 1 7 *");
        var other = cluster.connect();
        var request = new OpenSessionRequest(Optional.of("other"), Optional.empty(), Optional.empty());
        var session = other.open(request, "key").id();
        var claim = new ClaimRequest(Optional.of(session), Optional.empty(), Optional.empty());
        other.claim("cleanup", timers.clock().instant().minusSeconds(1), claim);
        other.claim("cleanup", timers.clock().instant().minusSeconds(2), claim);
        other.claim("shipping.cleanup", timers.clock().instant(), claim);

        other.close(session);
        timers.advance(MINUTE);

        assertThat(shipping.work()).containsExactly("shipping.cleanup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod.client.shared-names=mail, cleanup", "synod.client.shared-names=*"})
    void aRenamedApplicationSharesItsJobs(String setting) {
        var billing = start(Job.class, "billing");
        var invoicing = start(Job.class, "invoicing", setting);

        timers.advance(MINUTE.multipliedBy(2));

        assertThat(billing.work().size() + invoicing.work().size()).isEqualTo(2);
    }

    @Test
    void theRecordsOfALeadersFiringsAreSharedWithItsElection(CapturedOutput output) {
        var billing = start(Leader.class, "billing");
        var invoicing = start(Leader.class, "invoicing", "synod.client.shared-names=cleanup");
        timers.advance(MINUTE);

        billing.context().getBean(Elections.class).stand("cleanup").withdraw();
        timers.advance(MINUTE);

        assertThat(List.of(billing.work().size(), invoicing.work().size())).containsExactly(1, 1);
        assertThat(output).doesNotContain("the application billing uses it", "runs without a record");
    }

    @Test
    void anApplicationWithoutANameOrAMainClassIsNotCompared() {
        var billing = start(Leader.class, "billing");
        var nameless = start(Leader.class, "");

        timers.advance(MINUTE);

        assertThat(billing.work()).hasSize(1);
        assertThat(nameless.work()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {Job.class, Leader.class})
    void afterAStartWithoutSynodTheSecondSaysSoAndLeavesTheNameToTheFirst(Class<?> beans, CapturedOutput output) {
        var billing = start(beans, "billing");
        var away = cluster.connect();
        away.cutOff();
        var shipping = start(away, beans, "shipping", "synod.client.start-timeout=0s");
        away.reconnect();

        timers.advance(MINUTE.multipliedBy(2));
        assertThat(output).containsPattern("ERROR.*cleanup: the application billing uses it");
        assertThat(billing.work()).hasSize(2);
        assertThat(shipping.work()).isEmpty();

        billing.context().close();
        timers.advance(MINUTE);
        assertThat(shipping.work()).isNotEmpty();
    }

    @Test
    void aNameOfACallIsRefusedAtItsUseAlsoAfterTheFirstHasANewSession() {
        var billing = start(Idle.class, "billing");
        var shipping = start(Idle.class, "shipping");
        assertThat(billing.once("import")).isTrue();

        billing.client().cutOff();
        timers.advance(TTL.multipliedBy(2));
        billing.client().reconnect();
        timers.advance(TTL);

        assertThatThrownBy(() -> shipping.once("import"))
                .isInstanceOf(SynodException.Refused.class)
                .hasMessageContaining("import: the application billing uses it");
    }

    @Test
    void instancesWithDifferentZonesRunAJobOnceInEachPeriod(CapturedOutput output) {
        var here = start(Job.class, "", "cron=0 */2 * * * *");
        var there = start(Job.class, "", "cron=0 */2 * * * *", "zone=GMT+00:01");

        timers.advance(MINUTE.multipliedBy(4));

        assertThat(List.of(here.work().size(), there.work().size())).containsExactlyInAnyOrder(2, 0);
        assertThat(output.toString().split("WARN.*schedule and zone.*00:01", -1)).hasSize(2);
    }

    @Test
    void aNewScheduleHoldsOnceTheLastOldInstanceHasEnded() {
        var old = start(Job.class, "billing");
        timers.advance(MINUTE);
        var next = start(Job.class, "billing", "cron=30 * * * * *");

        timers.advance(MINUTE.plusSeconds(1));
        assertThat(old.work()).hasSize(2);
        assertThat(next.work()).isEmpty();
        next.context().getBean(Jobs.class).runNow("cleanup");
        assertThat(next.work()).as("a run by hand has no schedule").hasSize(1);

        old.context().close();
        timers.advance(MINUTE.multipliedBy(2));
        assertThat(next.work()).hasSize(3);
    }
}

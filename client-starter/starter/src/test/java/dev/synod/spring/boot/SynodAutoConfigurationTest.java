package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.SynodSession;
import dev.synod.client.SynodSession.State;
import dev.synod.client.SynodSession.Tenure;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.observability.SynodActuatorAutoConfiguration;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Is there by itself what should be, and nothing where nothing should be? */
class SynodAutoConfigurationTest {

    /** No coordinator is asked for. */
    static final String[] NOBODY = {"synod.client.start=lazy", "synod.client.endpoints=http://localhost:1"};

    private final FakeCluster cluster = new FakeCluster();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(FakeCluster.class, () -> cluster)
            .withBean(Counted.class)
            .withPropertyValues(NOBODY);

    @ParameterizedTest
    @ValueSource(strings = {"synod.client.enabled=false", "synod.client.mode=disabled"})
    void whereItIsSwitchedOffMethodsRunPlainly(String off) {
        runner.withPropertyValues(off, "synod.client.endpoints=${ONLY_IN_PRODUCTION}").run(context -> {
            assertThat(context).doesNotHaveBean(SynodAdvisors.class);
            assertThat(context.getBean(Counted.class).run()).isEqualTo(1);
        });
    }

    @Test
    void whereItIsOnOnlyTheLeaderRuns() {
        runner.run(context -> assertThat(context.getBean(Counted.class).run()).isNull());
    }

    @Test
    void whatAnApplicationInjectsIsThere() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withPropertyValues(NOBODY)
                .run(context -> assertThat(context)
                        .hasSingleBean(Locks.class)
                        .hasSingleBean(Elections.class)
                        .hasSingleBean(Runs.class)
                        .hasSingleBean(Events.class)
                        .hasSingleBean(SynodSession.class)
                        .doesNotHaveBean(Executor.class));
    }

    @Test
    void aChildContextLeavesItsParentsSessionOpen() {
        runner.run(parent -> {
            var session = parent.getBean(SynodSession.class);

            runner.withParent(parent).run(child -> assertThat(child.getBean(SynodSession.class)).isSameAs(session));

            assertThat(session.state()).isNotEqualTo(SynodSession.State.CLOSED);
        });
    }

    @Test
    void aStartThatRequiresASessionFailsWithoutACoordinator() {
        runner.withPropertyValues("synod.client.start=required", "synod.client.start-timeout=200ms")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasRootCauseInstanceOf(Exception.class)
                        .hasStackTraceContaining("Unavailable"));
    }

    @Test
    void anEngineThatIsNotOnTheClassPathIsAskedForWithItsName() {
        runner.withPropertyValues("synod.client.mode=embedded")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSettingException.class)
                        .hasMessageContaining("synod-embedded"));
    }

    @Test
    void anEngineForANewerJavaIsNotCalledMissing() {
        var olderJava = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
                throw new UnsupportedClassVersionError(name);
            }
        };
        var beans = new DefaultListableBeanFactory();
        beans.setBeanClassLoader(olderJava);

        assertThat(EmbeddedEngine.isPresent(olderJava)).isFalse();
        assertThatThrownBy(() -> EmbeddedEngine.connect(beans))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("needs Java 21, but this is Java " + Runtime.version().feature());
    }

    /** Otherwise a new pod would be ready only as a leader, and the old one would lead until it is ready. */
    @Test
    void whoDoesNotLeadIsHealthyToo() {
        runner.withConfiguration(AutoConfigurations.of(SynodActuatorAutoConfiguration.class))
                .withBean(SynodSession.class, Confirmed::new)
                .run(context -> {
                    context.getBean(SynodAdvisors.class).elections().begin();
                    assertThat(context.getBean(Counted.class).run()).isNull();
                    assertThat(context.getBeansOfType(HealthIndicator.class).values())
                            .extracting(HealthIndicator::health)
                            .extracting(Health::getStatus)
                            .containsOnly(Status.UP);
                });
    }

    @Test
    void whoStopsHandsOver() {
        runner.run(context -> {
            context.getBean(SynodAdvisors.class).elections().begin();
            context.close();
            assertThat(cluster.story).containsExactly("stands in reports", "withdrew from reports");
        });
    }

    @Test
    void coordinatorsSaidByAContainerWin() {
        var said = List.of(URI.create("http://container:1"));
        runner.withBean(SynodConnectionDetails.class, () -> () -> said)
                .run(context -> assertThat(context.getBean(SynodConnectionDetails.class).endpoints())
                        .isEqualTo(said));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ttl=500ms", "ttl=25h", "endpoints=localhost", "endpoints=", "drain-timeout=-1s"})
    void aSettingOutOfRangeIsSaidAtTheStart(String setting) {
        runner.withPropertyValues("synod.client." + setting).run(context -> {
            assertThat(context).hasFailed();
            assertThat(context)
                    .getFailure()
                    .rootCause()
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageContaining("synod.client.");
        });
    }

    @Test
    void anotherSpringBootIsRefusedWithASentence() {
        assertThatThrownBy(() -> BootVersionCheck.require("3.4.9")).hasMessageContaining("runs on 3.4.9");
        assertThatCode(() -> BootVersionCheck.require("3.5.0")).doesNotThrowAnyException();
        assertThatCode(() -> BootVersionCheck.require("4.0.9")).doesNotThrowAnyException();
    }

    private static final class Confirmed implements SynodSession {

        @Override
        public Optional<String> session() {
            return Optional.of("app@1");
        }

        @Override
        public State state() {
            return State.SAFE;
        }

        @Override
        public Duration remaining() {
            return Duration.ofSeconds(9);
        }

        @Override
        public String lastFailure() {
            return "none";
        }

        @Override
        public List<Tenure> tenures() {
            return List.of();
        }

        @Override
        public void onChange(Consumer<State> listener) {}
    }

    static class Counted {

        private final AtomicInteger calls = new AtomicInteger();

        @LeaderOnly("reports")
        public @Nullable Integer run() {
            return calls.incrementAndGet();
        }
    }
}

package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodSession;
import dev.synod.testreport.Ports;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** What becomes of an application's start where no coordinator is? */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(60)
class StartPolicyTest {

    @Test
    void whereOneIsRequiredItFailsAndSaysWhoWasAskedAndWhatToDo(CapturedOutput output) {
        assertThatThrownBy(() -> start("required", 300)).hasMessageContaining("synodSessionLifecycle");

        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .contains("no session with Synod within 300 ms")
                .contains("Start a coordinator at http://127.0.0.1:")
                .contains("synod.client.start=wait or lazy");
    }

    @Test
    void whoWaitedForTheStartIsToldWhyThereIsNoSession(CapturedOutput output) {
        assertThatThrownBy(() -> start("required", 5_000)).hasMessageContaining("synodSessionLifecycle");

        assertThat(output).contains("cannot connect to http://127.0.0.1:");
    }

    @Test
    void whereItWaitsItSaysForWhatAndThenGoesOn(CapturedOutput output) {
        try (var application = start("wait", 1_200)) {
            assertThat(application.getBean(SynodSession.class).session()).isEmpty();
            assertThat(output).containsOnlyOnce("still trying").containsOnlyOnce("starting without a session")
                    .contains("If no server runs, start one with './synod server', or set synod.client.endpoints");
        }
    }

    @Test
    void whereItIsLazyItDoesNotWait(CapturedOutput output) {
        try (var application = start("lazy", 60_000)) {
            assertThat(application.getBean(SynodSession.class).state()).isEqualTo(SynodSession.State.CONNECTING);
            assertThat(output).doesNotContain("starting without a session");
        }
    }

    private static ConfigurableApplicationContext start(String policy, int timeout) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "synod.client.endpoints=http://127.0.0.1:" + Ports.free(),
                        "synod.client.start=" + policy,
                        "synod.client.start-timeout=" + timeout + "ms",
                        "logging.level.dev.synod=info")
                .run();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({SynodAutoConfiguration.class, AopAutoConfiguration.class})
    static class Application {}
}

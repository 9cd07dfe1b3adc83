package dev.synod.spring.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.api.BearerToken;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.SecretForms;
import dev.synod.client.rest.ClientCredentials;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodConnectionDetails;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.env.EnvironmentEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.actuate.info.InfoEndpoint;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Does an application keep its token to itself, whatever answers in Synod's place? */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(90)
class TokenSecrecyTest {

    /** With each character that encodings change. */
    private static final String TOKEN = "synod_Recognisable+Token/42==";

    private static final SecretForms FORMS = new SecretForms(TOKEN);

    /** How a request fails. Proxies and wrong ports do send back what they were sent. */
    private enum Failure {
        NOBODY_LISTENS,
        BREAKS_OFF,
        UNAUTHENTICATED,
        PAGE_OF_A_PROXY,
        PROBLEM_OF_A_PROXY,
        ANOTHER_ANSWER,
        NO_STATUS,
        NO_HEADER;

        /** What comes back for a request with this header. */
        String answer(String header) {
            return switch (this) {
                case NOBODY_LISTENS, BREAKS_OFF -> "";
                case UNAUTHENTICATED -> answer(
                        "401 Unauthorized",
                        "{\"type\":\"urn:synod:error:unauthenticated\",\"title\":\"t\",\"detail\":\"d\"}");
                case PAGE_OF_A_PROXY -> answer("407 Proxy Authentication Required", "<p>" + header + "</p>");
                case PROBLEM_OF_A_PROXY -> answer(
                        "403 Forbidden",
                        "{\"title\":\"" + header + "\",\"detail\":\"" + header + "\",\"" + header + "\":1}");
                case ANOTHER_ANSWER -> answer("200 OK", TOKEN);
                case NO_STATUS -> header + "\r\n\r\n";
                case NO_HEADER -> "HTTP/1.1 200 OK\r\n" + header.substring(15) + ": x\r\n\r\n";
            };
        }

        private static String answer(String status, String body) {
            return "HTTP/1.1 " + status + "\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n"
                    + body;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        SynodAutoConfiguration.class,
        SynodActuatorAutoConfiguration.class,
        AopAutoConfiguration.class,
        HealthContributorAutoConfiguration.class,
        HealthContributorRegistryAutoConfiguration.class,
        HealthEndpointAutoConfiguration.class,
        EnvironmentEndpointAutoConfiguration.class,
        InfoContributorAutoConfiguration.class,
        InfoEndpointAutoConfiguration.class
    })
    static class Application {

        @Bean
        ConfigurationPropertiesReportEndpoint settings(ObjectProvider<SanitizingFunction> functions) {
            return new ConfigurationPropertiesReportEndpoint(functions.orderedStream().toList(), Show.ALWAYS);
        }
    }

    /** All at once, since a request that may succeed is tried again for ten seconds. */
    @Test
    void itsTokenStandsNowhere(CapturedOutput output) throws IOException {
        var applications = new EnumMap<Failure, ConfigurableApplicationContext>(Failure.class);
        try {
            for (var failure : Failure.values()) {
                applications.put(failure, application(serve(failure)));
            }
            assertThat(applications.entrySet().stream()
                            .filter(failing -> !FORMS.in(said(failing.getValue())).isEmpty())
                            .map(Map.Entry::getKey))
                    .as("where an exception or a page has it")
                    .isEmpty();
        } finally {
            applications.values().forEach(ConfigurableApplicationContext::close);
        }
        assertThat(FORMS.in(output.getAll())).isEmpty();
        assertThat(output).contains("no session yet");
    }

    /** What it shows and throws, once it knows why there is no session. */
    private static String said(ConfigurableApplicationContext application) {
        while (application.getBean(SynodSession.class).lastFailure().equals("no answer yet")) {
            LockSupport.parkNanos(10_000_000);
        }
        var details = application.getBean(SynodConnectionDetails.class);
        // One of its own: after so many failures the application's no longer asks.
        var access = new ClientCredentials(() -> Optional.of(BearerToken.parse(TOKEN)), Optional::empty);
        var client = new RestSynodClient(RestSettings.of(details.endpoints()).withAccess(access));
        var thrown = catchThrowable(() -> client.keepAlive("p@1"));
        assertThat(thrown).isNotNull();
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        var pages = Map.of(
                "health", application.getBean(HealthEndpoint.class).health(),
                "synod", application.getBean(SynodEndpoint.class).synod(),
                "info", application.getBean(InfoEndpoint.class).info(),
                "env", application.getBean(EnvironmentEndpoint.class).environment("synod"),
                "configprops", application.getBean(ConfigurationPropertiesReportEndpoint.class)
                        .configurationPropertiesWithPrefix("synod"));
        var shown = JsonMapper.builder().build().writeValueAsString(pages);
        assertThat(shown).contains("synod.client.token");
        assertThat(shown).contains("lastFailure");
        return text + shown;
    }

    private static ConfigurableApplicationContext application(int port) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "synod.client.endpoints=http://127.0.0.1:" + port,
                        "synod.client.token=" + TOKEN,
                        "synod.client.start=lazy",
                        "management.endpoints.web.exposure.include=*",
                        "management.endpoint.env.show-values=always",
                        "logging.level.dev.synod=trace",
                        "logging.level.io.github.resilience4j=trace",
                        "logging.level.org.springframework.web=trace")
                .run();
    }

    /** The port at which requests fail like this. */
    private static int serve(Failure failure) throws IOException {
        var listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        if (failure == Failure.NOBODY_LISTENS) {
            listening.close();
        } else {
            var thread = new Thread(() -> answerAll(listening, failure), "failing-" + failure);
            thread.setDaemon(true);
            thread.start();
        }
        return listening.getLocalPort();
    }

    private static void answerAll(ServerSocket listening, Failure failure) {
        while (true) {
            try (var connection = listening.accept()) {
                var header = authorization(connection);
                connection.getOutputStream().write(failure.answer(header).getBytes(StandardCharsets.US_ASCII));
            } catch (IOException gone) {
                // The next one comes.
            }
        }
    }

    /** Reads the request whole, or its sender would see a reset in place of the answer. */
    private static String authorization(Socket connection) throws IOException {
        var read = new StringBuilder();
        while (read.indexOf("\r\n\r\n") < 0) {
            read.append((char) connection.getInputStream().read());
        }
        var length = read.toString().lines()
                .filter(line -> line.startsWith("Content-Length: "))
                .mapToInt(line -> Integer.parseInt(line.substring(16)))
                .findFirst()
                .orElse(0);
        connection.getInputStream().readNBytes(length);
        return read.toString().lines()
                .filter(line -> line.startsWith("Authorization: "))
                .findFirst()
                .orElse("none");
    }
}

package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.logging.logback.ExtendedWhitespaceThrowableProxyConverter;
import org.springframework.core.io.ClassPathResource;

/** An exception may quote a caller. Can that caller write a line of the log? */
class LogPatternTest {

    @Test
    void anExceptionBeginsNoLineAndMovesNoCursor() throws IOException {
        var defaults = new YamlPropertySourceLoader().load("defaults", new ClassPathResource("application.yaml"));
        var logs = new LoggerContext();
        var layout = new PatternLayout();
        layout.setContext(logs);
        layout.getInstanceConverterMap().put("wEx", ExtendedWhitespaceThrowableProxyConverter::new);
        layout.setPattern(String.valueOf(defaults.getFirst().getProperty("logging.pattern.console")));
        layout.start();
        var quoting = new IllegalStateException("a\n2027-01-01 ERROR forged\r\033[31m\u009b\u202e");

        var text = layout.doLayout(new LoggingEvent("", logs.getLogger("a"), Level.ERROR, "failed", quoting, null));

        assertThat(text).containsOnlyOnce("forged").doesNotContain("\r", "\033", "\u009b", "\u202e");
        assertThat(text.lines().filter(line -> line.matches("\\S.*"))).singleElement().asString().endsWith("failed");
    }
}

package dev.synod.server.rest.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.apache.juli.logging.LogFactory;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.TLSClientHelloExtractor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ClassPathResource;

/** A stranger must not be able to fill the log with lines of Tomcat. */
class TomcatLogTest {

    @Test
    void hasNoWarningsAboutAClientsHello() {
        var defaults = new YamlPropertiesFactoryBean();
        defaults.setResources(new ClassPathResource("application.yaml"));

        assertThat(defaults.getObject())
                .containsEntry("logging.level." + TLSClientHelloExtractor.class.getName(), "error");
    }

    @Test
    void hasAllErrorsOfTheEndpointButThoseAboutClosedConnections() {
        var _ = new WatchedProtocol();
        var lines = new OwnLines();
        var logger = Logger.getLogger(NioEndpoint.class.getName());
        logger.addHandler(lines);
        try {
            var tomcat = LogFactory.getLog(NioEndpoint.class);
            tomcat.error("closed connection", new ClosedChannelException());
            tomcat.error("closed selector", new ClosedSelectorException());
            tomcat.error("no exception");
        } finally {
            logger.removeHandler(lines);
        }

        assertThat(lines.messages).containsExactly("closed selector", "no exception");
    }

    /** Collects what this thread logs. The servers of other tests use the same logger. */
    private static final class OwnLines extends StreamHandler {

        private final long thread = Thread.currentThread().threadId();
        private final List<String> messages = new ArrayList<>();

        @Override
        public void publish(LogRecord line) {
            if (line.getLongThreadID() == thread) {
                messages.add(line.getMessage());
            }
        }
    }
}

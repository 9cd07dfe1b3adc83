package dev.synod.server;

import dev.synod.server.cli.SynodCli;
import dev.synod.server.rest.RestConfiguration;
import dev.synod.server.transport.NameCache;
import dev.synod.server.wiring.CallerTokens;
import dev.synod.server.wiring.ServerLauncher;
import dev.synod.server.wiring.SnapshotRestore;
import java.util.List;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** The server's main class. It names its configuration classes: a component scan would take a sixth of the start. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(RestConfiguration.class)
public class SynodServer {

    public static void main(String[] args) {
        NameCache.keepBriefly();
        SynodCli.run(
                args,
                settings -> ServerLauncher.server(SynodServer.class, List.of(settings)),
                new SnapshotRestore(),
                new CallerTokens());
    }
}

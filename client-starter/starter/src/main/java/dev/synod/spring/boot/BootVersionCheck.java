package dev.synod.spring.boot;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Stops the start-up with a clear message if the application does not run on Spring Boot 3.5 or 4. */
final class BootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        require(SpringBootVersion.getVersion());
    }

    static void require(String version) {
        if (!version.startsWith("3.5.") && !version.startsWith("4.")) {
            throw new InvalidSettingException(
                    "synod-spring-boot-starter needs Spring Boot 3.5 or 4, but this application runs on " + version,
                    "Use one of these, or synod-client, which needs no Spring.");
        }
    }
}

package dev.synod.spring.boot;

import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;

/** Finds synod-spring-boot-starter-database without loading a class of it, and stops the start if Java is too old. */
final class DatabaseStarter implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final int OLDEST_JAVA = 21;

    /** Looks for a resource that a native image has too. */
    static boolean isPresent() {
        return new ClassPathResource("dev/synod/liquibase/changelog.xml", DatabaseStarter.class.getClassLoader())
                .exists();
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (isPresent()) {
            require(Runtime.version().feature());
        }
    }

    static void require(int java) {
        if (java < OLDEST_JAVA) {
            throw new InvalidSettingException(
                    "synod-spring-boot-starter-database needs Java " + OLDEST_JAVA + ", but this is Java " + java,
                    "Run the application on Java 21 or later, or use synod-spring-boot-starter with a Synod server.");
        }
    }
}

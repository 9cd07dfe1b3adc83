package dev.synod.server.wiring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/** Runs one instance in this process. */
public final class ServerLauncher {

    private final BackgroundLog log = new BackgroundLog();
    private final Shutdown shutdown = new Shutdown();
    private ConfigurableEnvironment environment = new StandardEnvironment();

    private ServerLauncher() {}

    /**
     * Starts an instance, and returns when it is ready. If it cannot start, prints the reason and ends the process.
     *
     * @param mainClass the Spring application with the REST API
     * @param settings of the form {@code --name=value}
     */
    public static void server(Class<?> mainClass, List<String> settings) {
        new ServerLauncher().start(mainClass, settings.toArray(String[]::new));
    }

    private void start(Class<?> mainClass, String[] settings) {
        if (AotContext.isBeingDrawn()) {
            application(mainClass).run(settings); // ends with an exception that the build expects
            return;
        }
        // Spring would initialize, in another thread, many things that a server never uses.
        System.setProperty("spring.backgroundpreinitializer.ignore", "true");
        System.setProperty("io.netty.jfr.enabled", "false"); // it would load the flight recorder
        // With TLS 1.2, a client could otherwise make a request's thread do the work of a handshake.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        shutdown.takeCharge(log);
        try {
            application(mainClass).run(settings);
        } catch (RuntimeException | Error failure) {
            refuse(failure);
        }
    }

    private SpringApplication application(Class<?> mainClass) {
        var application = new SpringApplication(mainClass, NodeBeans.class, SharedLogBeans.class, InstanceBeans.class);
        application.addListeners(new AotContext(mainClass));
        application.setBannerMode(Banner.Mode.OFF);
        application.setLogStartupInfo(false);
        application.setRegisterShutdownHook(false);
        application.addInitializers(
                context -> environment = context.getEnvironment(),
                context -> shutdown.of(context),
                context -> context.addBeanFactoryPostProcessor(ServerLauncher::lookForNothing),
                context -> context.getBeanFactory().registerSingleton("departure", shutdown),
                new SettingsReader());
        if (!AotContext.isBeingDrawn()) {
            application.addListeners(ServerLauncher::silenceSpringAfterFailure);
            application.addInitializers(
                    context -> log.start((LoggerContext) LoggerFactory.getILoggerFactory()),
                    context -> ApiAddress.refuseTakenPort(context.getEnvironment()));
        }
        return application;
    }

    /** {@link #refuse} reports a failed start. Spring would too, if it could not read the levels of the log. */
    private static void silenceSpringAfterFailure(ApplicationEvent event) {
        if (event instanceof ApplicationFailedEvent) {
            ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger(SpringApplication.class.getPackageName())
                    .setLevel(Level.OFF);
        }
    }

    /** Removes a bean that searches all beans for an annotation that none has: it takes a twentieth of the start. */
    private static void lookForNothing(ConfigurableListableBeanFactory beans) {
        if (beans.containsBeanDefinition("jsonComponentModule")) {
            ((BeanDefinitionRegistry) beans).removeBeanDefinition("jsonComponentModule");
        }
    }

    private void refuse(Throwable failure) {
        if (shutdown.underWay()) {
            return; // The process was told to end while it started, so this is not a failure.
        }
        var refusal = new StartupFailures(environment).of(failure);
        Shutdown.printLast(() -> {
            log.close(); // so the reason comes last
            if (refusal.isPresent()) {
                System.err.println("synod: " + refusal.get().sentence());
            } else {
                System.err.println("synod: the start failed because of an unexpected error:");
                failure.printStackTrace();
            }
        });
        shutdown.because(refusal.map(known -> known.exit()).orElse(ExitStatus.BROKEN));
    }
}

package dev.synod.spring.boot;

import dev.synod.spring.boot.SynodProperties.Instances;
import dev.synod.spring.internal.testcontext.TestedContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Stops the start if other instances are likely, and would not share this one's state. Platforms run several, at least
 * during a deployment. Tests may run there too, as in a CI.
 */
final class LoneInstance {

    private LoneInstance() {}

    /** @param cause why no other instance shares this one's state */
    static void refuseOnCloudPlatform(ApplicationContext context, String cause, String remedy) {
        platform(context.getEnvironment()).ifPresent(place -> refuse(context, cause + place, remedy));
    }

    /** For a file, which instances share on one machine, but not in containers. */
    static void refuseInContainer(ApplicationContext context, String cause, String remedy) {
        refuseOnCloudPlatform(context, cause, remedy);
        if (CloudPlatform.getActive(context.getEnvironment()) == null && isInContainer(context.getEnvironment())) {
            refuse(context, cause + " in a container", remedy);
        }
    }

    private static Optional<String> platform(Environment environment) {
        return Optional.ofNullable(CloudPlatform.getActive(environment))
                .filter(platform -> platform != CloudPlatform.NONE)
                .map(platform -> " on the cloud platform " + platform);
    }

    /** Docker and Podman leave a file. Amazon's ECS and Google's Cloud Run set a variable. */
    private static boolean isInContainer(Environment environment) {
        return Stream.of("/.dockerenv", "/run/.containerenv").map(Path::of).anyMatch(Files::exists)
                || Stream.of("ECS_CONTAINER_METADATA_URI_V4", "K_REVISION").anyMatch(environment::containsProperty);
    }

    private static void refuse(ApplicationContext context, String cause, String remedy) {
        if (context.getBean(SynodProperties.class).instances() == Instances.SEVERAL
                && TestedContext.of(context).isEmpty()) {
            throw new InvalidSettingException(
                    cause + ", where each instance would have a cluster of its own, and lead, lock and run jobs beside"
                            + " the others",
                    remedy + " If two instances never run at once, not even during a deployment, set"
                            + " synod.client.instances=one.");
        }
    }
}

package dev.synod.spring.boot;

import dev.synod.client.SynodClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Starts a cluster in this JVM if synod-embedded is on the class path. The starter does not depend on that module. */
final class EmbeddedEngine {

    static final String CLUSTER = "dev.synod.embedded.EmbeddedCluster";

    private static final String TEST_KIT = "dev.synod.test.SynodTest";

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedEngine.class);

    private EmbeddedEngine() {}

    /**
     * Such platforms run several instances, at least during a deployment. Tests may run there too, as in a CI.
     *
     * @param cause why no other instance shares this one's state
     */
    static void refuseOnCloudPlatform(Environment environment, ClassLoader loader, String cause, String remedy) {
        var platform = CloudPlatform.getActive(environment);
        if (platform != null && platform != CloudPlatform.NONE && !ClassUtils.isPresent(TEST_KIT, loader)) {
            throw new InvalidSettingException(
                    cause + " on the cloud platform " + platform + ", where each instance would"
                            + " have a cluster of its own, and lead, lock and run jobs beside the others",
                    remedy + " If two instances never run at once, not even during a deployment, set"
                            + " synod.client.instances=one.");
        }
    }

    /** Connects to a new embedded cluster, which is closed after all beans that use it. */
    static SynodClient connect(ClassLoader loader, DefaultSingletonBeanRegistry beans) {
        try {
            var cluster = ClassUtils.forName(CLUSTER, loader).getMethod("running").invoke(null);
            LOG.warn("synod.client.mode is embedded: this process has a cluster of its own, in memory, for development"
                    + " and tests only");
            beans.registerDisposableBean("synodEmbeddedCluster", ((AutoCloseable) cluster)::close);
            return (SynodClient) cluster.getClass().getMethod("connect").invoke(cluster);
        } catch (ClassNotFoundException missing) {
            throw new InvalidSettingException(
                    "synod.client.mode is embedded, but synod-embedded is not on the class path",
                    "Add the dependency dev.synod:synod-embedded, which needs Java 21, or set"
                            + " synod.client.mode=sidecar.");
        } catch (UnsupportedClassVersionError tooNew) {
            throw new InvalidSettingException(
                    "synod.client.mode is embedded, which needs Java 21, but this is Java "
                            + Runtime.version().feature(),
                    "Run the application on Java 21 or later, or set synod.client.mode=sidecar.");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "synod-embedded does not fit synod-spring-boot-starter: use the same version of both", e);
        }
    }
}

package dev.synod.spring.boot;

import dev.synod.client.SynodClient;
import dev.synod.spring.internal.testcontext.TestedContext;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Starts a cluster in this JVM with synod-embedded, on which the starter does not depend. Not for applications.
 *
 * @hidden
 */
public final class EmbeddedEngine {

    static final String CLUSTER = "dev.synod.embedded.EmbeddedCluster";

    private EmbeddedEngine() {}

    /** False too if Java is too old for it. */
    static boolean isPresent(@Nullable ClassLoader loader) {
        return ClassUtils.isPresent(CLUSTER, loader);
    }

    /** Connects to a new embedded cluster, which is closed after all beans that use it. */
    public static SynodClient connect(DefaultListableBeanFactory beans) {
        try {
            var cluster = ClassUtils.forName(CLUSTER, beans.getBeanClassLoader()).getMethod("running").invoke(null);
            beans.registerDisposableBean("synodEmbeddedCluster", ((AutoCloseable) cluster)::close);
            TestedContext.of(beans).ifPresent(TestedContext::noteOwnCluster);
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

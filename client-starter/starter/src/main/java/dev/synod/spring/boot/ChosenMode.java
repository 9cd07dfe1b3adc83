package dev.synod.spring.boot;

import static org.springframework.beans.factory.BeanFactoryUtils.beansOfTypeIncludingAncestors;

import dev.synod.spring.boot.SynodProperties.Mode;
import dev.synod.spring.internal.testcontext.TestedContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/**
 * The mode in which an application context runs. Not for applications.
 *
 * @hidden
 */
public final class ChosenMode {

    private static final String OF_STARTER = "synodConnectionDetails";

    private ChosenMode() {}

    /** That of the settings. But a test that names no mode gets the cluster that it names, or else one of its own. */
    public static Mode of(ApplicationContext context) {
        if (TestedContext.of(context).isEmpty() || isNamed(context)) {
            return context.getBean(SynodProperties.class).mode();
        }
        return hasEndpoints(context) || !EmbeddedEngine.isPresent(context.getClassLoader())
                ? Mode.SIDECAR
                : Mode.EMBEDDED;
    }

    /** Whether {@code synod.client.mode} is set. */
    public static boolean isNamed(ApplicationContext context) {
        return Binder.get(context.getEnvironment()).bind("synod.client.mode", Mode.class).isBound();
    }

    /** Whether a setting, a container or a bean names a cluster. */
    public static boolean hasEndpoints(ApplicationContext context) {
        var standard = context.getBean(SynodProperties.class).addresses();
        var settings = Binder.get(context.getEnvironment());
        return settings.bind("synod.client.endpoints", Bindable.listOf(String.class)).isBound()
                || beansOfTypeIncludingAncestors(context, SynodConnectionDetails.class).entrySet().stream()
                        .anyMatch(bean -> !bean.getKey().equals(OF_STARTER)
                                || !bean.getValue().endpoints().equals(standard));
    }
}

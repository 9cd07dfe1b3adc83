package dev.synod.spring.adapter;

import dev.synod.spring.boot.InvalidSettingException;
import java.util.Set;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Defines a {@link SynodLeaderInitiator} for each role of the settings. The endpoints' own roles do not tell: an
 * application may start and stop those by itself, or let another library elect.
 */
record LeaderRoles(Environment settings, ClassLoader loader) implements ImportBeanDefinitionRegistrar {

    private static final String SETTING = "synod.client.bridge.leader-roles";

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        var roles = Binder.get(settings).bind(SETTING, Bindable.setOf(String.class)).orElseGet(Set::of);
        if (!roles.isEmpty() && !ClassUtils.isPresent("org.springframework.integration.leader.Context", loader)) {
            throw new InvalidSettingException(
                    SETTING + " is set, but the application has no Spring Integration",
                    "Add spring-boot-starter-integration, or use @LeaderOnly.");
        }
        for (var role : roles) {
            var initiator = new RootBeanDefinition(SynodLeaderInitiator.class);
            initiator.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            initiator.getConstructorArgumentValues().addIndexedArgumentValue(1, role);
            registry.registerBeanDefinition("synodLeaderInitiator." + role, initiator);
        }
    }
}

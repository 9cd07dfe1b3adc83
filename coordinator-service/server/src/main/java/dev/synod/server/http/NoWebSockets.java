package dev.synod.server.http;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;

/** Removes WebFlux's adapter for web sockets. There are none, and the build cannot prepare it without their classes. */
public final class NoWebSockets implements BeanFactoryPostProcessor {

    private static final String ADAPTER = "webFluxWebSocketHandlerAdapter";

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (beans.containsBeanDefinition(ADAPTER)) {
            ((BeanDefinitionRegistry) beans).removeBeanDefinition(ADAPTER);
        }
    }
}

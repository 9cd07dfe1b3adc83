package dev.synod.test;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Imports Synod's auto-configurations, and the one that creates proxies. A test slice loads none of them by itself, and
 * its annotated methods would run as if they had no annotation. What the application excludes stays excluded.
 */
final class SynodInSlices extends AutoConfigurationImportSelector {

    @Override
    protected boolean isEnabled(AnnotationMetadata importing) {
        return true;
    }

    /** There is no annotation with exclusions of its own. Spring Boot 3.5 does not take null for that. */
    @Override
    protected AnnotationAttributes getAttributes(AnnotationMetadata importing) {
        return new AnnotationAttributes(Map.of("exclude", new String[0], "excludeName", new String[0]));
    }

    @Override
    protected List<String> getCandidateConfigurations(
            AnnotationMetadata importing, @Nullable AnnotationAttributes attributes) {
        return super.getCandidateConfigurations(importing, attributes).stream()
                .filter(name -> name.startsWith("dev.synod.") || name.equals(AopAutoConfiguration.class.getName()))
                .toList();
    }
}

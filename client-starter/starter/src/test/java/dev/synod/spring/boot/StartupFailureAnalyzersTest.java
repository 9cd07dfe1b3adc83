package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;

/** Spring Boot shows the first analysis. Analyzers without an order are asked in the order of the class path. */
class StartupFailureAnalyzersTest {

    @Test
    void theRemedyOfASettingComesBeforeAnAnalyzerThatIsEarlierOnTheClassPath() {
        FailureAnalyzer ofSpringBoot = failure -> null;
        FailureAnalyzer ofSettings = new StartupFailureAnalyzers.OfSettings();
        List<FailureAnalyzer> analyzers = new ArrayList<>(List.of(ofSpringBoot, ofSettings));

        AnnotationAwareOrderComparator.sort(analyzers);

        assertThat(analyzers).containsExactly(ofSettings, ofSpringBoot);
    }
}

package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.LeaderOnly;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.test.context.ContextConfiguration;

/** A test slice has Synod without further imports. */
@SynodTest
@JsonTest
@ContextConfiguration(classes = SliceTest.Reports.class)
@Timeout(60)
class SliceTest {

    @Test
    void annotationsHaveTheirEffect(SynodControl synod, @Autowired Reports reports) {
        assertThat(reports.send()).isEqualTo("sent");

        synod.otherLeads("reports");

        assertThat(reports.send()).isNull();
    }

    static class Reports {

        @LeaderOnly("reports")
        public @Nullable String send() {
            return "sent";
        }
    }
}

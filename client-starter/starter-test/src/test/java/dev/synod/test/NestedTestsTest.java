package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

/** Does a nested test control the cluster of its application, whatever extensions it has itself? */
@SynodTest
@SpringBootTest(classes = NestedTestsTest.Application.class)
@Timeout(60)
class NestedTestsTest {

    @Autowired
    private SynodControl ofApplication;

    @Nested
    class Plain {

        @Test
        void getsTheControlOfTheApplication(SynodControl synod) {
            assertThat(synod).isSameAs(ofApplication);
        }
    }

    @Nested
    @ExtendWith(OutputCaptureExtension.class)
    class WithAnotherExtension {

        @Test
        void getsTheControlOfTheApplication(SynodControl synod) {
            assertThat(synod).isSameAs(ofApplication);
        }

        @Nested
        @SynodTest
        class WithTheAnnotationAgain {

            @Test
            void getsTheControlOfTheApplication(SynodControl synod) {
                assertThat(synod).isSameAs(ofApplication);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}

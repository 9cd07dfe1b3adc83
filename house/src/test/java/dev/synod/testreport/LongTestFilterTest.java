package dev.synod.testreport;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestTag;

class LongTestFilterTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            other         | tests.module=a                   | true
            long          | tests.module=a                   | false
            long headline | tests.module=a                   | false
            long          | tests.module=a long=all          | true
            long          | tests.module=a long=b,a          | true
            long          | tests.module=a long=ab           | false
            long headline | tests.module=a long=b            | true
            long          | tests.module=a long=headline     | false
            long headline | tests.module=a long=headline     | true
            long          | tests.module=a it.test=SomeIT    | true
            long headline | tests.module=a test=A* long=none | false
            long          | in=ide                           | true
            """)
    void aLongTestRunsIfItsModuleOrItsNameIsAskedFor(String tags, String build, boolean runs) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(build.replace(' ', '\n')));

        assertThat(LongTestFilter.runs(Stream.of(tags.split(" ")).map(TestTag::create).collect(toSet()), properties))
                .isEqualTo(runs);
    }
}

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
            other         | synod.module=a                   | true
            long          | synod.module=a                   | false
            long headline | synod.module=a                   | false
            long          | synod.module=a long=all          | true
            long          | synod.module=a long=b,a          | true
            long          | synod.module=a long=ab           | false
            long headline | synod.module=a long=b            | true
            long          | synod.module=a long=headline     | false
            long headline | synod.module=a long=headline     | true
            long          | synod.module=a it.test=SomeIT    | true
            long headline | synod.module=a test=A* long=none | false
            long          | in=ide                           | true
            """)
    void aLongTestRunsIfItsModuleOrItsNameIsAskedFor(String tags, String build, boolean runs) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(build.replace(' ', '\n')));

        assertThat(LongTestFilter.runs(Stream.of(tags.split(" ")).map(TestTag::create).collect(toSet()), properties))
                .isEqualTo(runs);
    }
}

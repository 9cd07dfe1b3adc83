package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/** What does Jackson keep after a burst of requests? */
class UncachedJsonFactoryTest {

    /** Later bodies would let each of them grow to about 150 KB. */
    @Test
    void fewBuffersRemainOfManyAnswersAtOnce() {
        var mapper = new JsonMapper(new UncachedJsonFactory());
        var answers = Stream.generate(() -> mapper.createGenerator(OutputStream.nullOutputStream())).limit(700);

        answers.toList().forEach(JsonGenerator::close);

        assertThat(mapper.tokenStreamFactory()._getRecyclerPool().pooledCount()).isBetween(1, 32);
    }
}

package dev.synod.server.rest.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which beginnings of a request get a thread. */
class RequestFrameTest {

    private static final String PUT = "PUT /v1/locks/a/holds/b HTTP/1.1\r\nHost: x\r\n";
    private static final String CHUNKED = PUT + "Transfer-Encoding: chunked\r\n\r\n";
    private static final String CHUNKS = "2\r\n{}\r\n0\r\n\r\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /v1/locks HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /v1/locks HTTP/1.1\nHost: x\n\n",
                "\r\nGET /v1/locks HTTP/1.1\r\nHost: x\r\n\r\n",
                "nonsense\r\n\r\n",
                "\026\003\001", // the beginning of TLS
                PUT + "Content-Length: 2\r\n\r\n{}",
                PUT + "content-length:2\r\n\r\n{}GET /next",
                PUT + "Content-Length: many\r\n\r\n",
                PUT + "Content-Length: 100\r\nExpect: 100-continue\r\n\r\n",
                PUT + "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n",
                PUT + "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\nGET /next",
                PUT + "Transfer-Encoding: gzip\r\n\r\n",
                PUT + "Transfer-Encoding: chunked\r\n\r\nxyz\r\n"
            })
    void wholeRequestsAndThoseThatNeedAnAnswer(String text) {
        assertThat(isReady(text, 1_000)).isTrue();
        assertThat(isReady(text, text.length())).as("a full buffer").isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\r\n\r\n",
                "GET /v1/lo",
                "GET /v1/locks HTTP/1.1\r\nHost: x\r\n",
                PUT + "Content-Length: 2\r\n\r\n{",
                PUT + "Content-Length: 1000000\r\n\r\n{",
                PUT + "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n"
            })
    void notTheRest(String text) {
        assertThat(isReady(text, 1_000)).isFalse();
    }

    @Test
    void whatABufferCannotHold() {
        assertThat(isReady("GET /" + "x".repeat(995), 1_000)).isTrue();
        assertThat(isReady("GET /" + "x".repeat(994), 1_000)).isFalse();
    }

    @Test
    void aLargeBufferWaitsOnlyForTheRestOfAnOrdinaryBody() {
        String part = "x".repeat(3_000);

        assertThat(isReady(PUT + "Content-Length: 4000\r\n\r\n" + part, LargeBuffers.BYTES)).isFalse();
        assertThat(isReady(CHUNKED + "bb8\r\n" + part, LargeBuffers.BYTES)).isFalse();
        assertThat(isReady(PUT + "Content-Length: 5000\r\n\r\n" + part, LargeBuffers.BYTES)).isTrue();
        assertThat(isReady(CHUNKED + "2000\r\n" + part + part, LargeBuffers.BYTES)).isTrue();
        assertThat(isReady(PUT + "Padding: " + part, LargeBuffers.BYTES)).isTrue();
    }

    /** If the end of a request were guessed wrongly, the rest of its body would be read as the next request. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                PUT + "Content-Length: 5 \r\n\r\n",
                PUT + "Content-Length: 0000000005\r\n\r\n",
                PUT + "Content-Length: 2\r\nContent-Length: 9\r\n\r\n{}",
                PUT + "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n{}",
                PUT + "Transfer-Encoding : chunked\r\n\r\n",
                PUT + "Content-Length: 2\r\n\r\n{}GET /next",
                PUT + "Content-Length: 12\r\nTransfer-Encoding: chunked\r\n\r\n" + CHUNKS,
                PUT + "Transfer-Encoding: chunked\r\nContent-Length: 12\r\n\r\n" + CHUNKS,
                PUT + "Transfer-Encoding: gzip, chunked\r\n\r\n" + CHUNKS,
                PUT + "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n" + CHUNKS,
                PUT + "Transfer-Encoding: chunked\r\nTransfer-Encoding: identity\r\n\r\n" + CHUNKS,
                CHUNKED + CHUNKS + "GET /next",
                CHUNKED + "2;extension\r\n{}\r\n0\r\n\r\n",
                CHUNKED + "2\r\n{}\r\n0\r\nTrailer: 1\r\n\r\n",
                CHUNKED + "2\n{}\r\n0\r\n\r\n",
                CHUNKED + "2\r\n{}xx0\r\n\r\n",
                CHUNKED + "2\r\n{}\r\n\r\n\r\n",
                CHUNKED + "+" + CHUNKS,
                CHUNKED + "10000000" + CHUNKS,
                CHUNKED + "fff" + CHUNKS,
                PUT + "Connection: close\r\n\r\n",
                "GET /v1/locks HTTP/1.0\r\n\r\n"
            })
    void onlyTomcatAnswersWhatIsNotExactlyOneWholeRequest(String text) {
        assertThat(priority(text)).isEmpty();
    }

    @Test
    void joinsChunksWhenTheLastOneHasArrived() {
        String whole = CHUNKED + "5\r\n0\r\n\r\n\r\nA\r\n0123456789\r\n" + CHUNKS;

        assertThat(frame(whole).request().orElseThrow().body()).asString().isEqualTo("0\r\n\r\n0123456789{}");
        for (int end = 0; end < whole.length(); end++) {
            assertThat(frame(whole.substring(0, end)).request()).as("%d bytes", end).isEmpty();
        }
    }

    /** The same holds for the body of a refused request. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                PUT + "Content-Length: 5000 \r\n\r\n{",
                PUT + "Content-Length: 5000\r\nContent-Length: 9000\r\n\r\n{",
                PUT + "Content-Length: 5000\r\nTransfer-Encoding: chunked\r\n\r\n{",
                PUT + "Content-Length: 5000\r\nExpect: 100-continue\r\n\r\n",
                PUT + "Content-Length: 5000\r\nConnection: close\r\n\r\n{",
                PUT + "Content-Length: 2000000\r\n\r\n{",
                PUT + "Content-Length: 2\r\n\r\n{}GET /next",
                PUT + "Content-Length: 5000\r\n",
                "HEAD /v1/locks HTTP/1.1\r\nContent-Length: 5000\r\n\r\n{"
            })
    void onlyTomcatDropsTheRestOfAnUnusualRequest(String text) {
        assertThat(frame(text).missingBytes()).isZero();
    }

    @Test
    void knowsHowMuchOfABodyIsMissing() {
        assertThat(frame(PUT + "Content-Length: 5000\r\n\r\n{").missingBytes()).isEqualTo(4_999);
    }

    @Test
    void aWholeRequestHasAPriority() {
        assertThat(priority(PUT + "\r\n")).contains(RequestPriority.ORDINARY);
        assertThat(priority(PUT + "Content-Length: 2\r\n\r\n{}")).contains(RequestPriority.ORDINARY);
        assertThat(priority("DELETE /v1/locks/a/holds/b HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n"))
                .contains(RequestPriority.KEEPING);
        assertThat(priority("GET /v1/elections/a?wait=5s HTTP/1.1\r\nHost: x\r\n\r\n"))
                .contains(RequestPriority.WAITING);
    }

    private static Optional<RequestPriority> priority(String text) {
        return frame(text).request().map(DirectRequest::priority);
    }

    private static RequestFrame frame(String text) {
        return RequestFrame.of(ByteBuffer.allocate(1_000).put(text.getBytes(StandardCharsets.US_ASCII)));
    }

    private static boolean isReady(String text, int capacity) {
        return RequestFrame.of(ByteBuffer.allocate(capacity).put(text.getBytes(StandardCharsets.US_ASCII)))
                .isReady();
    }
}

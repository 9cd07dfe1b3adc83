package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** What is hardly HTTP: refused before any check, and yet in the API's own way. */
@RestDoorTest
class MalformedHttpTest {

    private static final String CHUNKED = String.join(
            "\r\n",
            "PUT /v1/locks/a/holds/b HTTP/1.1",
            "Host: x",
            "Content-Type: application/json",
            "Transfer-Encoding: chunked",
            "",
            "");

    @Autowired
    private Http http;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /v1/locks/%zz HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /v1/locks/{} HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /v1/locks/a HTTP/1.1\r\n\r\n",
                "GET /v1/locks/a HTTP/1.1\r\nHost: x\r\nContent-Length: many\r\n\r\n",
                "nonsense\r\n\r\n"
            })
    void isABadRequest(String request) throws IOException {
        assertThat(answer(request))
                .startsWith("HTTP/1.1 400")
                .contains("Content-Type: application/problem+json")
                .contains("\"type\":\"urn:synod:error:invalid-request\"")
                .contains("\"errors\":[{\"field\":\"request\"")
                .doesNotContain("<html");
    }

    /** A client that was given https:// by mistake sends no end of a header, and would wait for a long time. */
    @Test
    void isTheBeginningOfTls() throws IOException {
        assertThat(answer("\026\003\001\002\000\001")).startsWith("HTTP/1.1 400");
    }

    /** If it were decoded, the path would have one more part, and could name something else than its caller means. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /v1/locks/billing%2Finvoices/holds/a",
                "GET /v1/locks/billing%2finvoices",
                "GET /v1/locks/billing%5Cinvoices?consistency=local",
                "GET /v1/locks/a%2F..%2F..%2Fcluster",
                "GET /nothing%2Fhere"
            })
    void isASlashInAName(String request) throws IOException {
        String rule = "A-Z a-z 0-9 . _ : -";
        assertThat(answer("GET /v1/locks/a%20b HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .contains(rule);

        assertThat(answer(request + " HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 400")
                .contains("Content-Type: application/problem+json")
                .contains("\"type\":\"urn:synod:error:invalid-request\"")
                .contains("\"errors\":[{\"field\":\"path\"")
                .contains("slash")
                .contains(rule);
    }

    @Test
    void isAHeaderBeyondTheLimit() throws IOException {
        String context = "Synod-Context: lamport=1;p@1=1" + ",p@1=1".repeat(20_000) + "\r\n";
        String many = "X: x\r\n".repeat(200);

        for (var headers : List.of(context, many)) {
            assertThat(answer("GET /v1/topics/t/events HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n"))
                    .startsWith("HTTP/1.1 431")
                    .contains("Content-Type: application/problem+json")
                    .contains("\"type\":\"urn:synod:error:invalid-request\"")
                    .contains("\"errors\":[{\"field\":\"headers\"");
        }
    }

    @Test
    void isAPathBeyondTheLimit() throws IOException {
        assertThat(answer("GET /v1/locks/" + "x".repeat(100_000) + " HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 414")
                .contains("\"errors\":[{\"field\":\"path\"");
    }

    @Test
    void isATrace() throws IOException {
        assertThat(answer("TRACE /v1/locks/a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 405")
                .contains("urn:synod:error:method-not-allowed");
    }

    @Test
    void isABodyThatEndsEarly() throws IOException {
        assertThat(answer(CHUNKED + "xyz\r\n")).startsWith("HTTP/1.1 400");
    }

    @Test
    void isABodyWithoutAnEnd() throws IOException {
        String chunk = "10000\r\n" + " ".repeat(0x10000) + "\r\n";

        assertThat(answer(CHUNKED + chunk.repeat(20) + "0\r\n\r\n"))
                .startsWith("HTTP/1.1 413")
                .contains("urn:synod:error:too-large");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /v1/locks/a HTTP/2.0\r\nHost: x\r\n\r\n",
                "GET /v1/locks/a HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: gzip\r\n\r\n"
            })
    void isWhatOnlyOtherServersSupport(String request) throws IOException {
        assertThat(answer(request)).matches("(?s)HTTP/1.1 50[15].*urn:synod:error:invalid-request.*");
    }

    @Test
    void isNeverAnInternalError() throws IOException {
        String usual = """
                |GET |/v1/locks/a|?|consistency=local| HTTP/1.1|\r
                Host: |localhost|:7171|\r
                |Some|: |thing|\r
                |\r
                """;
        var requests = new ArrayList<String>();
        for (int at = usual.indexOf('|'); at >= 0; at = usual.indexOf('|', at + 1)) {
            for (char odd : "\0\t\013\r\037 \"&(-.9:;=@[_a\177\377".toCharArray()) {
                requests.add(usual.substring(0, at) + odd + usual.substring(at));
            }
        }
        for (var more : List.of("Expect: a", "Accept: */*\r\nAccept: ;;", ": a", "X: x\r\n".repeat(150) + "X: x")) {
            requests.add(usual.replace("|Some|: |thing|", more));
        }

        assertThat(requests).allSatisfy(marked ->
                assertThat(status(marked.replace("|", ""))).as(marked).matches("HTTP/1.1 (200|4..|505) .*"));
    }

    private String status(String request) throws IOException {
        return answer(request).lines().findFirst().orElse("no answer");
    }

    private String answer(String request) throws IOException {
        try (Socket client = new Socket("localhost", http.port())) {
            client.setSoTimeout(10_000);
            client.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            client.getOutputStream().flush();
            client.shutdownOutput();
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

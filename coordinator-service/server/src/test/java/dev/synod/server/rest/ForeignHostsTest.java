package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

/** A web page whose name resolves to this machine gets nothing from an instance on loopback. */
@RestDoorTest
@TestPropertySource(
        properties = {"server.address=127.0.0.1", "synod.security.hosts=synod.example.org, other.example, mine."})
class ForeignHostsTest {

    @Autowired
    private Http http;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "LocalHost:7171",
                "localhost.",
                "shop.localhost:80",
                "127.0.0.1:7171",
                "127.1.2.3",
                "[::1]:7171",
                "host.docker.internal:7171",
                "synod-1:7171",
                "stack_synod:7171",
                "synod.example.org",
                "mine.",
                "Other.Example:7171"
            })
    void areNotTheLocalNamesNorThoseThatAreSet(String host) throws IOException {
        assertThat(answer(host, "")).startsWith("HTTP/1.1 200");
        assertThat(answer("localhost", "Origin: http://" + host + "\r\n")).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "evil.example:7171",
                "localhost.evil.example",
                "127.0.0.1.evil.example",
                "internal.example",
                "example.",
                "10.0.0.1",
                "0.0.0.0:7171",
                "[2001:db8::1]:7171"
            })
    void areRefusedAndToldTheSetting(String host) throws IOException {
        for (String answer : new String[] {answer(host, ""), answer("localhost", "Origin: https://" + host + "\r\n")}) {
            assertThat(answer)
                    .startsWith("HTTP/1.1 403")
                    .contains("urn:synod:error:forbidden", "synod.security.hosts")
                    .doesNotContain("\"clusterId\"");
        }
    }

    @Test
    void includePagesWithoutAName() throws IOException {
        assertThat(answer("localhost", "Origin: null\r\n")).startsWith("HTTP/1.1 403");
    }

    private String answer(String host, String more) throws IOException {
        try (Socket client = new Socket("localhost", http.port())) {
            client.setSoTimeout(10_000);
            String request = "GET /v1/cluster HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n" + more + "\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

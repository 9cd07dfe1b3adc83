package dev.synod.bench.servers;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * Nodes that {@code ./synod server} has started, and how to call them.
 *
 * @param urls the first is not the president's, since most applications do not call it
 * @param members the addresses at which the voters talk to each other
 */
public record SynodNodes(List<URI> urls, JsonCalls http, String members, Optional<Secrets> secrets) {

    private static final String LAUNCHER = Path.of("synod").toAbsolutePath().toString();

    /** The files that a client of a secured cluster needs. */
    public record Secrets(Path token, Path certificate) {}

    static SynodNodes open(Site site, JsonCalls http) throws Exception {
        return voters(site, http, Optional.empty(), List.of());
    }

    static SynodNodes secured(Site site) throws Exception {
        var key = site.file("node.key");
        var certificate = site.file("node.crt");
        Site.run(List.of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                "-days", "1", "-subj", "/CN=node", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key.toString(),
                "-out", certificate.toString()));
        var token = UUID.randomUUID().toString();
        var digest = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        var callers = Files.writeString(site.file("callers.yaml"), """
                callers:
                  - name: bench
                    token: sha256:%s
                    rights: ["*:*:*"]
                """.formatted(HexFormat.of().formatHex(digest)));
        var trusted = new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate("file:" + certificate));
        var bundle = "--spring.ssl.bundle.pem.node.";
        return voters(
                site,
                site.keep(new JsonCalls(SslBundle.of(trusted).createSslContext(), Optional.of(token))),
                Optional.of(new Secrets(Files.writeString(site.file("token"), token), certificate)),
                List.of("--synod.security.callers=" + callers, "--server.ssl.bundle=node",
                        "--synod.peer.ssl-bundle=node", bundle + "truststore.certificate=" + certificate,
                        bundle + "keystore.certificate=" + certificate, bundle + "keystore.private-key=" + key));
    }

    private static SynodNodes voters(Site site, JsonCalls http, Optional<Secrets> secrets, List<String> settings)
            throws Exception {
        var scheme = secrets.isPresent() ? "https" : "http";
        var urls = new ArrayList<>(Servers.three(node -> URI.create(scheme + "://127.0.0.1:" + site.freePort())));
        var peers = Servers.three(node -> site.freePort());
        var members = String.join(",", Servers.three(node -> (node + 1) + "=127.0.0.1:" + peers.get(node)));
        var commands = Servers.three(node -> {
            var command = server(site, urls.get(node), peers.get(node), members);
            command.command().add("--synod.node.id=" + (node + 1));
            command.command().addAll(settings);
            return command;
        });
        site.start(secrets.isPresent() ? "Synod with TLS" : "Synod", commands, () -> ready(http, urls));
        int president = http.send("GET", urls.getFirst(), "/v1/cluster").required("president").asInt();
        Collections.rotate(urls, -president);
        return new SynodNodes(List.copyOf(urls), http, members, secrets);
    }

    /** As in the image, it has no optimizing compiler and a small heap. */
    SynodNodes sidecar(Site site) throws Exception {
        var url = URI.create("http://127.0.0.1:" + site.freePort());
        var command = server(site, url, site.freePort(), members);
        command.command().add("--synod.node.role=observer");
        command.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MaxNewSize=16m");
        site.start("Synod's sidecar", List.of(command), () -> ready(http, List.of(url)));
        return new SynodNodes(List.of(url), http, members, secrets);
    }

    private static ProcessBuilder server(Site site, URI url, int peerPort, String members) {
        var command = new ProcessBuilder(LAUNCHER, "server", "--server.address=127.0.0.1",
                "--server.port=" + url.getPort(), "--synod.peer.address=127.0.0.1", "--synod.peer.port=" + peerPort,
                "--synod.cluster.members=" + members, "--synod.node.data-dir=" + site.file("synod-" + peerPort));
        return command.directory(site.file(".").toFile());
    }

    private static List<URI> ready(JsonCalls http, List<URI> urls) throws IOException {
        for (var url : urls) {
            http.send("GET", url, "/actuator/health/readiness");
        }
        return urls;
    }

    /** The node of a client, if clients are spread over all. */
    public URI url(int client) {
        return urls.get(client % urls.size());
    }

    /** The settings of an application that uses these nodes. */
    public List<String> settings() {
        var endpoints = "synod.client.endpoints=" + urls.stream().map(URI::toString).collect(Collectors.joining(","));
        var security = secrets.stream().flatMap(files -> Stream.of(
                "synod.client.token-file=" + files.token(),
                "synod.client.ssl-bundle=synod",
                "spring.ssl.bundle.pem.synod.truststore.certificate=file:" + files.certificate()));
        return Stream.concat(Stream.of("synod.client.mode=sidecar", endpoints), security).toList();
    }

    /** The command line for a verb that calls these nodes. The rest comes after the options. */
    public List<String> command(String verb, String... rest) {
        var command = new ArrayList<>(List.of(LAUNCHER, verb, "--url=" + url(0)));
        secrets.ifPresent(
                files -> command.addAll(List.of("--token-file=" + files.token(), "--ca=" + files.certificate())));
        command.addAll(List.of(rest));
        return command;
    }
}

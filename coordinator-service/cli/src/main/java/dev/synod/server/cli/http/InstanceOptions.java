package dev.synod.server.cli.http;

import dev.synod.api.BearerToken;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that name the instances of a cluster, and authenticate them and the caller. */
public final class InstanceOptions {

    /**
     * An environment variable with the token. There is no option for it, because all users of a machine can see command
     * lines.
     */
    private static final String TOKEN = "SYNOD_TOKEN";

    private static final String PASSWORD = "SYNOD_PASSWORD";

    @Option(
            names = "--url",
            paramLabel = "URL",
            split = ",(?!.*@)", // not within a password, whose first part an error would print
            splitSynopsisLabel = ",",
            defaultValue = "${env:SYNOD_URL:-http://localhost:7171}",
            description = "URL of an instance, or of an application's dashboard; may be repeated (default SYNOD_URL, "
                    + "else http://localhost:7171)")
    private List<URI> urls = List.of();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "file with the caller's token (default: the token in SYNOD_TOKEN, else none)")
    private @Nullable Path tokenFile;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "${env:SYNOD_USER}",
            description = "logs in to an application, with the password in SYNOD_PASSWORD (default SYNOD_USER)")
    private @Nullable String user;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "PEM file with the certificate authorities to trust for https (default: those of Java)")
    private @Nullable Path authorities;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec verb = CommandSpec.create();

    private @Nullable InstanceClient client;

    /** Refuses the option without printing its value, which the parser would do. */
    @Option(names = "--token", hidden = true)
    @SuppressWarnings("DoNotCallSuggester") // only the parser calls it
    void refuse(String token) {
        throw wrong("--token is not an option, since all users of this machine can see command lines. Write the "
                + "token to a file and name it with --token-file, or set " + TOKEN);
    }

    /** Always the same client, which remembers the last valid token and the instance that answers. */
    public InstanceClient instance() {
        if (client == null) {
            if (urls.isEmpty()) {
                throw wrong("--url names no instance. Write for example http://localhost:7171");
            }
            var token = new CallerToken(token(), Optional.ofNullable(tokenFile));
            client = new InstanceClient(urls, token, trust(), login());
        }
        return client;
    }

    private ApplicationLogin login() {
        if (user == null || user.isEmpty()) {
            return ApplicationLogin.NONE;
        }
        if (user.contains(":")) {
            throw wrong("--user takes only the name, since all users of this machine can see command lines. Set "
                    + PASSWORD);
        }
        return ApplicationLogin.basic(user, Optional.ofNullable(System.getenv(PASSWORD))
                .orElseThrow(() -> wrong("--user needs the password in the environment variable " + PASSWORD)));
    }

    private Optional<BearerToken> token() {
        var source = tokenFile == null ? TOKEN : "--token-file";
        try {
            return tokenFile == null
                    ? Optional.ofNullable(System.getenv(TOKEN)).filter(text -> !text.isBlank()).map(BearerToken::parse)
                    : Optional.of(BearerToken.read(tokenFile));
        } catch (IllegalArgumentException malformed) {
            throw wrong(source + " " + malformed.getMessage());
        } catch (IOException unreadable) {
            // Does not quote the value: it may be the token itself.
            throw wrong("--token-file does not name a readable file. Write the token to a file, and name that file");
        }
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(verb.commandLine(), sentence);
    }

    private Optional<SSLContext> trust() {
        if (authorities == null) {
            return Optional.empty();
        }
        if (!Files.isReadable(authorities)) {
            throw wrong("--ca " + authorities + " is not a readable file");
        }
        try {
            var trusted = PemSslStoreDetails.forCertificate(authorities.toUri().toString());
            return Optional.of(SslBundle.of(new PemSslStoreBundle(null, trusted)).createSslContext());
        } catch (IllegalStateException unreadable) {
            throw wrong("--ca " + authorities + " contains no certificates in PEM form");
        }
    }
}

package dev.synod.server.security;

import dev.synod.api.InstantText;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Reads the callers file. Its errors name an entry and a field, but no value that may be a secret. */
final class CallersReader {

    private static final String ROOT = "callers";

    /** Spring's name for a list without a key, such as a new file with only the output of {@code synod token}. */
    private static final String WITHOUT_KEY = "document";

    private CallersReader() {}

    /** An entry as written in the file. */
    record Written(
            @Nullable String name,
            @Nullable String token,
            @Nullable String certificate,
            @Nullable String subject,
            @Nullable String expires,
            @Nullable List<String> rights) {}

    /** @throws InvalidCallersException with a message that says what to change */
    static Callers read(byte[] yaml) {
        List<Written> written = written(yaml);
        if (written.isEmpty()) {
            throw new InvalidCallersException("it names no callers. List them under " + ROOT + ":");
        }
        var entries = new ArrayList<Callers.Entry>();
        for (int at = 0; at < written.size(); at++) {
            entries.add(entry(written.get(at), at));
        }
        return new Callers(entries);
    }

    private static List<Written> written(byte[] yaml) {
        try {
            var sources = new YamlPropertySourceLoader().load(ROOT, new ByteArrayResource(yaml));
            var binder = new Binder(ConfigurationPropertySources.from(sources));
            return Stream.of(ROOT, WITHOUT_KEY)
                    .map(key -> binder.bind(
                            key,
                            Bindable.listOf(Written.class),
                            new NoUnboundElementsBindHandler(BindHandler.DEFAULT)))
                    .filter(BindResult::isBound)
                    .findFirst()
                    .map(BindResult::get)
                    .orElse(List.of());
        } catch (MarkedYAMLException malformed) {
            var place = malformed.getProblemMark();
            throw new InvalidCallersException(
                    "it is not valid YAML" + (place == null ? "" : ": see line " + (place.getLine() + 1)));
        } catch (BindException unread) {
            throw new InvalidCallersException(
                    unread.getCause() instanceof UnboundConfigurationPropertiesException unknown
                    ? unknown(unknown.getUnboundProperties().iterator().next().getName())
                            + " is unknown. An entry has name, token, certificate, subject, expires and rights"
                    : unread.getName() + " cannot be read. An entry has name, rights and one of token, certificate and"
                            + " subject");
        } catch (IOException | RuntimeException malformed) { // a key such as "yes" causes a ClassCastException
            throw new InvalidCallersException("it is not a YAML list of callers");
        } catch (StackOverflowError endless) {
            throw new InvalidCallersException("it is nested without end. Remove the YAML alias that contains itself");
        }
    }

    /** The name of a misspelled field. A longer text may be a line without its colon, and contain the token. */
    private static String unknown(ConfigurationPropertyName property) {
        return property.getLastElement(Form.UNIFORM).matches("[a-z]{1,12}")
                ? property.toString()
                : property.getParent() + " has a field that";
    }

    private static Callers.Entry entry(Written written, int at) {
        String name = Optional.ofNullable(written.name()).orElse("");
        String place = ROOT + "[" + at + "]" + (name.isEmpty() ? "" : " (" + name + ")") + ": ";
        if (!name.matches("[\\p{Alnum}][\\p{Alnum}._:@/-]{0,199}")) {
            throw new InvalidCallersException(
                    ROOT + "[" + at + "]: name must be 1 to 200 letters, digits and . _ : @ / -");
        }
        List<Credential> proofs = read(place, () -> proofs(written));
        if (proofs.size() != 1) {
            throw new InvalidCallersException(place + "it needs one of token, certificate and subject");
        }
        List<String> rights = Optional.ofNullable(written.rights()).orElse(List.of());
        if (rights.isEmpty()) {
            throw new InvalidCallersException(place + "it needs rights, as in [\"locks:acquire:billing.*\"]");
        }
        return new Callers.Entry(
                new Caller(name, read(place, () -> rights.stream().map(Right::parse).toList())),
                proofs.getFirst(),
                read(place, () -> Optional.ofNullable(written.expires()).map(CallersReader::instant)));
    }

    private static List<Credential> proofs(Written written) {
        return Stream.of(
                        Optional.ofNullable(written.token())
                                .<Credential>map(hash -> new Credential.Bearing(TokenHash.parse(hash))),
                        Optional.ofNullable(written.certificate()).<Credential>map(Credential.Certified::new),
                        Optional.ofNullable(written.subject()).<Credential>map(Credential.Jwt::new))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Instant instant(String text) {
        try {
            return InstantText.parse(text);
        } catch (IllegalArgumentException notAnInstant) {
            throw new IllegalArgumentException("expires " + notAnInstant.getMessage(), notAnInstant);
        }
    }

    private static <T> T read(String place, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException unreadable) {
            throw new InvalidCallersException(place + unreadable.getMessage());
        }
    }
}

package dev.synod.client.internal;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Finds a secret in a text, however it was written there: plain, quoted, or encoded for URLs, headers or JSON. */
public final class SecretForms {

    private final List<String> forms = new ArrayList<>();

    public SecretForms(String secret) {
        forms.add(secret);
        forms.add(URLEncoder.encode(secret, StandardCharsets.UTF_8));
        forms.add(secret.replace("/", "\\/"));
        forms.add(secret.replace("+", "\\u002b").replace("=", "\\u003d"));
        forms.add(secret.replace("+", "&#43;").replace("=", "&#61;"));
        forms.add(HexFormat.of().formatHex(secret.getBytes(StandardCharsets.UTF_8)));
        // Base64 depends on how many bytes stand before the secret, as in "user:secret" or "Bearer secret".
        for (int before = 0; before < 3; before++) {
            var bytes = (" ".repeat(before) + secret).getBytes(StandardCharsets.UTF_8);
            var standard = Base64.getEncoder().withoutPadding().encodeToString(bytes);
            var inner = standard.substring(before == 0 ? 0 : before + 1, standard.length() - 2);
            forms.add(inner);
            forms.add(inner.replace('+', '-').replace('/', '_'));
        }
        forms.replaceAll(form -> form.toLowerCase(Locale.ROOT));
    }

    /** The lines that contain the secret. */
    public List<String> in(String text) {
        return text.lines()
                .filter(line -> {
                    var lower = line.toLowerCase(Locale.ROOT);
                    return forms.stream().anyMatch(lower::contains);
                })
                .toList();
    }
}

package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Would the scan for secrets find one? */
class SecretFormsTest {

    private static final String SECRET = "synod_a+b/c42==";

    private final SecretForms forms = new SecretForms(SECRET);

    private void finds(String text) {
        assertThat(forms.in("before\nx" + text + "y\nafter")).as(text).containsExactly("x" + text + "y");
    }

    @Test
    void findsEachForm() {
        finds(SECRET);
        finds(URLEncoder.encode(SECRET, StandardCharsets.UTF_8));
        finds(URLEncoder.encode(SECRET, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT));
        finds("\"synod_a+b\\/c42==\"");
        for (var before : new String[] {"", "u:", "Bearer ", "me:"}) {
            var bytes = (before + SECRET + "\n").getBytes(StandardCharsets.UTF_8);
            finds(Base64.getEncoder().encodeToString(bytes));
            finds(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
        }
        assertThat(forms.in("synod_a")).isEmpty();
    }
}

package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.MessageSource;
import org.springframework.context.NoSuchMessageException;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.context.support.DelegatingMessageSource;

/** Each test also runs on the message source that Spring would use. */
class UntranslatedMessagesTest {

    private static final Object[] ARGUMENTS = {"shop"};

    static List<MessageSource> sources() {
        return List.of(new UntranslatedMessages(), new DelegatingMessageSource());
    }

    @ParameterizedTest
    @MethodSource("sources")
    void putsArgumentsIntoTheDefaultText(MessageSource source) {
        var message = new DefaultMessageSourceResolvable(new String[] {"code"}, ARGUMENTS, "{0} is unknown");

        assertThat(source.getMessage(message, Locale.ROOT)).isEqualTo("shop is unknown");
        assertThat(source.getMessage("code", ARGUMENTS, "{0} is unknown", Locale.ROOT)).isEqualTo("shop is unknown");
    }

    @ParameterizedTest
    @MethodSource("sources")
    void keepsATextThatIsNoPattern(MessageSource source) {
        assertThat(source.getMessage("code", null, "a lock's {0}", Locale.ROOT)).isEqualTo("a lock's {0}");
        assertThat(source.getMessage("code", ARGUMENTS, "/locks/{lock}", Locale.ROOT)).isEqualTo("/locks/{lock}");
    }

    @ParameterizedTest
    @MethodSource("sources")
    void hasNoMessageWithoutADefaultText(MessageSource source) {
        assertThat(source.getMessage("code", ARGUMENTS, null, Locale.ROOT)).isNull();
        assertThatThrownBy(() -> source.getMessage("code", ARGUMENTS, Locale.ROOT))
                .isInstanceOf(NoSuchMessageException.class);
        assertThatThrownBy(() -> source.getMessage(new DefaultMessageSourceResolvable("code"), Locale.ROOT))
                .isInstanceOf(NoSuchMessageException.class);
    }
}

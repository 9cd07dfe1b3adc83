package dev.synod.server.rest;

import java.text.MessageFormat;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.NoSuchMessageException;

/**
 * A message source without translations. Spring's own would first list all locales of the JVM, which takes some
 * 40 ms.
 */
final class UntranslatedMessages implements MessageSource {

    @Override
    public @Nullable String getMessage(
            String code, Object @Nullable [] arguments, @Nullable String otherwise, @Nullable Locale locale) {
        return otherwise == null ? null : format(otherwise, arguments, locale);
    }

    @Override
    public String getMessage(String code, Object @Nullable [] arguments, @Nullable Locale locale) {
        throw new NoSuchMessageException(code);
    }

    @Override
    public String getMessage(MessageSourceResolvable message, @Nullable Locale locale) {
        var text = message.getDefaultMessage();
        if (text == null) {
            throw new NoSuchMessageException(Arrays.toString(message.getCodes()));
        }
        return format(text, message.getArguments(), locale);
    }

    private static String format(String text, Object @Nullable [] arguments, @Nullable Locale locale) {
        if (arguments == null || arguments.length == 0) {
            return text;
        }
        try {
            return new MessageFormat(text, Objects.requireNonNullElse(locale, Locale.ROOT)).format(arguments);
        } catch (IllegalArgumentException noPattern) {
            return text;
        }
    }
}

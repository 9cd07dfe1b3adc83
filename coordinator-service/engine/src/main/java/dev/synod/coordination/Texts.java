package dev.synod.coordination;

/** Checks free text in commands. UTF-8 cannot encode an unpaired surrogate, so nodes would read another text. */
public final class Texts {

    private Texts() {}

    static void check(String what, String text) {
        if (hasUnpairedSurrogate(text)) {
            throw new IllegalArgumentException(what + " must not contain an unpaired surrogate");
        }
    }

    /** Whether a text cannot be encoded in UTF-8. A plain loop, as the data of an event can have a megabyte. */
    public static boolean hasUnpairedSurrogate(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at))) {
                if (Character.charCount(text.codePointAt(at)) == 1) {
                    return true;
                }
                at++;
            }
        }
        return false;
    }
}

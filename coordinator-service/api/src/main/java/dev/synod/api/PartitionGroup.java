package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A set of keys that instances spread among themselves, and who owns each. The cluster knows no key without an owner.
 *
 * @param version changes with the instances, their offers and their claims
 * @param instances the members in the order of their arrival, and then those that only have keys left
 */
public record PartitionGroup(String group, String version, List<Participant> instances) {

    /**
     * An instance in a group of partitions.
     *
     * @param offer null if it takes no more keys, because it stops or has lost its session
     * @param claims the keys that it owns or waits for, by name
     */
    public record Participant(String session, Optional<KeyOffer> offer, List<KeyClaim> claims) {

        /** The claims of the keys that it owns. */
        public List<KeyClaim> owned() {
            return claims.stream().filter(claim -> claim.fencingToken().isPresent()).toList();
        }
    }

    /**
     * The keys that a member knows.
     *
     * @param keys how many they are
     * @param digest equal for members that know the same keys
     */
    public record KeyOffer(int keys, String digest) {

        private static final Pattern VALUE = Pattern.compile("([0-9]{1,9}) keys, digest (\\w{1,64})");

        /** Reads the value of a member's candidate; empty if it is no offer. */
        public static Optional<KeyOffer> inValue(String value) {
            var parts = VALUE.matcher(value);
            return parts.matches()
                    ? Optional.of(new KeyOffer(Integer.parseInt(parts.group(1)), parts.group(2)))
                    : Optional.empty();
        }

        /** The value of the member's candidate. */
        public String asValue() {
            return keys + " keys, digest " + digest;
        }
    }

    /**
     * A candidate in the election of one key.
     *
     * @param fencingToken present only for the owner
     * @param queuePosition 1 is the next owner; absent for the owner
     * @param text the key as the application has it, if that is no name; its first 200 characters
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record KeyClaim(
            String key,
            String candidate,
            Optional<Long> fencingToken,
            Optional<Integer> queuePosition,
            Optional<String> text) {

        private static final String BEFORE_TEXT = "key: ";
        private static final int LONGEST_TEXT = 200;

        /** The value of a candidate that tells people the text of its key. */
        public static String valueOf(String text) {
            var printable = text.codePoints()
                    .limit(LONGEST_TEXT)
                    .map(next -> switch (Character.getType(next)) {
                        case Character.CONTROL, Character.FORMAT, Character.SURROGATE -> ' ';
                        default -> next;
                    })
                    .toArray();
            return BEFORE_TEXT + new String(printable, 0, printable.length);
        }

        /** Reads what {@link #valueOf} has written; empty for any other value. */
        public static Optional<String> textIn(String value) {
            return value.startsWith(BEFORE_TEXT)
                    ? Optional.of(value.substring(BEFORE_TEXT.length()))
                    : Optional.empty();
        }

        /** What people call the key. */
        public String shown() {
            return text.orElse(key);
        }
    }
}

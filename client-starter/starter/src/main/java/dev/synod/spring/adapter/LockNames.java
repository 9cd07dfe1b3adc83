package dev.synod.spring.adapter;

import dev.synod.spring.internal.call.KeyNames;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Maps another library's lock keys to lock names in the cluster: a prefix and the key, as {@link KeyNames} makes
 * them valid. Two keys never get the same name.
 */
record LockNames(String prefix) {

    private static final Pattern PREFIX = Pattern.compile("(?!synod\\.)[A-Za-z0-9][A-Za-z0-9._:-]{0,99}");

    LockNames {
        if (!PREFIX.matcher(prefix).matches()) {
            throw new IllegalArgumentException("the prefix of lock names is '" + prefix + "', but must have 1 to 100 of"
                    + " the characters A-Z a-z 0-9 . _ : - and begin with a letter or a digit, but not with 'synod.'");
        }
    }

    /**
     * The lock name for a key. All processes must get the same text from the key, so arbitrary objects are rejected.
     */
    String of(Object key) {
        if (!(key instanceof CharSequence || key instanceof UUID || key instanceof Number || key instanceof Enum)) {
            throw new IllegalArgumentException("the key of a lock must be a text, a number, a UUID or an enum, not a "
                    + key.getClass().getName() + ": other processes must get the same lock name from it");
        }
        return KeyNames.of(prefix + (key instanceof Enum<?> constant ? constant.name() : key)); // as in annotations
    }
}

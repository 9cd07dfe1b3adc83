package dev.synod.coordination.state;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Maps in the order of insertion whose memory follows their size. With one entry, as nearly all have, they need no hash
 * table. One that has lost half of its entries is replaced: the state counts entries, not empty places.
 */
final class SmallMaps {

    private SmallMaps() {}

    /** Puts an entry into a map that this class returned, or into the empty one. Returns the map to use from now on. */
    static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        if (map.isEmpty() || (map.size() == 1 && map.containsKey(key))) {
            return Map.of(key, value);
        }
        Table<K, V> table = map instanceof Table<K, V> grown ? grown : new Table<>(map);
        table.put(key, value);
        table.peak = Math.max(table.peak, table.size());
        return table;
    }

    /** Removes a key from a map that this class returned. Returns the map to use from now on. */
    static <K, V> Map<K, V> without(Map<K, V> map, K key) {
        if (!(map instanceof Table<K, V> table)) {
            return map.containsKey(key) ? Map.of() : map;
        }
        table.remove(key);
        if (table.size() == 1) {
            var last = table.firstEntry();
            return Map.of(last.getKey(), last.getValue());
        }
        return table.size() <= table.peak / 2 ? new Table<>(table) : table;
    }

    @SuppressWarnings("serial") // it is never serialized
    private static final class Table<K, V> extends LinkedHashMap<K, V> {

        /** The most entries that it has had. */
        private int peak;

        Table(Map<K, V> entries) {
            super(entries);
            peak = entries.size();
        }
    }
}

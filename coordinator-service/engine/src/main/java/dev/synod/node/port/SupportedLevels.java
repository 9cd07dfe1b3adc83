package dev.synod.node.port;

import dev.synod.paxos.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which feature levels a node and its readers support.
 *
 * @param own the highest level that the node itself supports
 * @param older the nodes that learn from it, also through others, and support less: some of them, if they are many
 */
public record SupportedLevels(int own, SortedMap<NodeId, Integer> older) {

    /** How many older nodes a message names. */
    public static final int MOST = 100;

    public SupportedLevels {
        var few = new TreeMap<NodeId, Integer>();
        older.forEach((node, level) -> {
            if (few.size() < MOST) {
                few.put(node, level);
            }
        });
        older = Collections.unmodifiableSortedMap(few);
    }
}

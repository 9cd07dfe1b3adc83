package dev.synod.node.port;

/** Random numbers, which keep the nodes from having their timeouts at the same moment. */
public interface RandomSource {

    /** Returns a number from 0 to {@code bound - 1}. */
    long below(long bound);
}

package dev.synod.bench.load;

/**
 * How many threads call, and with which keys. A thread begins its next call when the last has ended.
 *
 * @param keys how many keys of its own each thread uses in turn; with none, all threads use the key 0
 */
public record Traffic(int threads, int keys) {

    public static final Traffic ONE = new Traffic(1, 100);
    public static final Traffic MANY = new Traffic(16, 100);
    public static final Traffic MOST = new Traffic(64, 100);
    public static final Traffic HOT = new Traffic(16, 0);

    /** No key is larger. */
    public static final int LAST_KEY = 6400;

    int key(int thread, int call) {
        return keys == 0 ? 0 : 1 + thread * keys + call % keys;
    }

    @Override
    public String toString() {
        return threads + (threads == 1 ? " thread" : " threads") + (keys == 0 ? ", one key" : "");
    }
}

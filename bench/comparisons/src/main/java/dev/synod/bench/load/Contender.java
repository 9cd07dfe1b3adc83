package dev.synod.bench.load;

import java.util.concurrent.Callable;

/**
 * One way to do the work. Its name identifies it.
 *
 * @param system the product. Its contenders warm up the same code
 * @param setUp starts what it needs. It is called once, and only if the contender is measured
 */
public record Contender(String system, String variant, Callable<Work> setUp) {

    public static final String SYNOD = "Synod";
    public static final String ZOOKEEPER = "ZooKeeper";

    public String name() {
        return variant.isEmpty() ? system : system + ", " + variant;
    }

    public Trial under(Traffic traffic) {
        return new Trial(this, traffic);
    }

    /** Whether its servers have code to compile too, on the same processors. */
    boolean warmsUpSlowly() {
        return system.equals(SYNOD) || system.equals(ZOOKEEPER);
    }

    /** A contender under one kind of traffic. */
    public record Trial(Contender contender, Traffic traffic) {

        public String name() {
            return contender.name() + "; " + traffic;
        }
    }
}

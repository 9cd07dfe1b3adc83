package dev.synod.bench.load;

import java.util.Arrays;

/** Measured values. All are kept, so percentiles are exact. For one thread at a time. */
public final class Samples {

    private double[] values = new double[64];
    private int count;

    public void add(double value) {
        if (count == values.length) {
            values = Arrays.copyOf(values, count * 2);
        }
        values[count++] = value;
    }

    void addAll(Samples other) {
        Arrays.stream(other.values, 0, other.count).forEach(this::add);
    }

    int count() {
        return count;
    }

    public double median() {
        return percentile(50);
    }

    /** Not a number if there are no values. */
    public double percentile(int percent) {
        Arrays.sort(values, 0, count);
        return count == 0 ? Double.NaN : values[(int) Math.round((count - 1) * percent / 100.0)];
    }
}

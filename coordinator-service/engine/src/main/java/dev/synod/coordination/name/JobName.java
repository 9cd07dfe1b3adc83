package dev.synod.coordination.name;

/** The name of a job. Each firing of a job runs once in the whole cluster. */
public record JobName(String text) implements Comparable<JobName> {

    public JobName {
        Names.checked(text);
    }

    /** Returns this name behind a prefix. If that is too long, a hash takes the place of its end. */
    public String behind(String prefix) {
        String whole = prefix + text;
        String hash = Integer.toHexString(text.hashCode());
        return whole.length() <= Names.LONGEST ? whole : whole.substring(0, Names.LONGEST - hash.length()) + hash;
    }

    @Override
    public int compareTo(JobName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}

package dev.synod.coordination.name;

/** The name of a source of numbered batches, such as an outbox, chosen by its client. */
public record SourceName(String text) implements Comparable<SourceName> {

    public SourceName {
        Names.checked(text);
    }

    @Override
    public int compareTo(SourceName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}

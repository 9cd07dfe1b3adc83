package dev.synod.api.operator;

import dev.synod.api.Firing;
import dev.synod.api.Job;
import dev.synod.api.PartitionGroup;
import dev.synod.api.event.Cursor;
import java.util.List;

/** The jobs, listeners and partitions that a {@link Checkup} looks at. */
public record ApplicationWork(List<JobWithFirings> jobs, List<Cursor> listeners, List<PartitionGroup> partitions) {

    /**
     * A job, and what became of its last firings.
     *
     * @param firings the newest ten, the newest first
     */
    public record JobWithFirings(Job job, List<Firing> firings) {}
}

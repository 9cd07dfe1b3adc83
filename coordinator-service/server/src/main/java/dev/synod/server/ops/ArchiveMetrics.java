package dev.synod.server.ops;

import dev.synod.server.archive.ArchiveStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.Supplier;

/** Metrics of the archive. */
public final class ArchiveMetrics implements MeterBinder {

    private final Supplier<ArchiveStatus> archive;

    public ArchiveMetrics(Supplier<ArchiveStatus> archive) {
        this.archive = archive;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("synod.archive.slot", archive, it -> it.get().through().number())
                .description("last archived slot that this node knows of")
                .register(registry);
        Gauge.builder("synod.archive.lag", archive, it -> it.get().lag())
                .description("slots applied but not archived yet, if this node archives")
                .baseUnit("slots")
                .register(registry);
        Gauge.builder("synod.archive.failing", archive, it -> it.get().failure().isPresent() ? 1 : 0)
                .description("1 while the archive's database fails or its disk lacks space, and writes pause")
                .register(registry);
        FunctionCounter.builder("synod.archive.events", archive, it -> it.get().written())
                .description("events archived by this node")
                .register(registry);
        FunctionCounter.builder("synod.archive.missed", archive, it -> it.get().missed())
                .description("events deleted before this node could archive them")
                .register(registry);
    }
}

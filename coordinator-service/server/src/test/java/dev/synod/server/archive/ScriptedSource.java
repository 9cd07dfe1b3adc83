package dev.synod.server.archive;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** A node that has applied the {@link Story} as far as a test says, and keeps all of it but what a test takes. */
final class ScriptedSource implements ArchiveSource {

    volatile long applied;
    volatile long trimmed;
    volatile long readByAll = Long.MAX_VALUE;
    volatile UnaryOperator<StampedEvent> changed = event -> event;
    volatile VoterDisks disks = VoterDisks.parse("1=a 2=b 3=c");
    volatile Optional<ArchiveFence> presiding = Optional.of(new ArchiveFence(1, 1));
    volatile Optional<Position> told = Optional.of(Position.ZERO);

    /** What was told, in order. */
    final List<Position> tellings = new CopyOnWriteArrayList<>();

    @Override
    public Position applied() {
        return new Position(applied);
    }

    @Override
    public Page after(Position position, int limit) {
        long from = Math.max(trimmed, position.number());
        long through = Math.min(applied, from + limit);
        return new Page(Story.between(from, through).stream().map(changed).toList(),
                new Position(Math.max(through, position.number())));
    }

    @Override
    public Optional<Long> readByAll(TopicName topic) {
        return Optional.of(readByAll);
    }

    @Override
    public Optional<ArchiveFence> presiding() {
        return presiding;
    }

    @Override
    public Optional<Position> told() {
        return told;
    }

    @Override
    public void tell(Optional<Position> through) {
        told = through;
        through.ifPresent(tellings::add);
    }

    @Override
    public Optional<VoterDisks> disks() {
        return Optional.of(new VoterDisks(disks.byNode(), told.filter(at -> at.number() > 0).isPresent()));
    }
}

package dev.synod.bench;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Contender.Trial;
import dev.synod.bench.load.Traffic;
import java.util.List;
import java.util.stream.Stream;

/**
 * A line of a comparison: one trial beside the fastest of some others.
 *
 * @param id what {@code --only} matches
 */
record Row(String id, Trial subject, List<Trial> others) {

    static Row of(String id, Traffic traffic, Contender subject, Contender... others) {
        return of(id, traffic, subject, List.of(others));
    }

    static Row of(String id, Traffic traffic, Contender subject, List<Contender> others) {
        return new Row(id, subject.under(traffic), others.stream().map(other -> other.under(traffic)).toList());
    }

    Stream<Trial> trials() {
        return Stream.concat(Stream.of(subject), others.stream());
    }
}

package dev.synod.service.explanation;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a dead-letter topic and the topic of its marks have after their keepers. {@link DeadLetterNames} has the layout.
 *
 * @param last the last sequence of the dead-letter topic
 * @param readers the cursors of listeners in the topic of the marks
 */
public record DeadLetterFacts(
        List<StampedEvent> events, long last, List<StampedEvent> marks, long lastMark, Map<String, Long> readers) {

    public static final ConsumerName KEEPER = new ConsumerName(DeadLetterNames.KEEPER);
    public static final ConsumerName KEEPER_OF_MARKS = new ConsumerName(DeadLetterNames.KEEPER_OF_MARKS);

    /** Runs on the node's event loop. */
    public static DeadLetterFacts of(CoordinationState state, TopicName topic) {
        var events = after(state, topic, KEEPER);
        long last = state.topics().seen(topic).last();
        return marksOf(topic)
                .map(marks -> new DeadLetterFacts(
                        events,
                        last,
                        after(state, marks, KEEPER_OF_MARKS),
                        state.topics().seen(marks).last(),
                        Map.copyOf(state.cursors().consumers(marks))))
                .orElseGet(() -> new DeadLetterFacts(events, last, List.of(), 0, Map.of()));
    }

    /** Empty if that name would be too long. */
    public static Optional<TopicName> marksOf(TopicName topic) {
        try {
            return Optional.of(new TopicName(DeadLetterNames.topicOfMarks(topic.text())));
        } catch (IllegalArgumentException tooLong) {
            return Optional.empty();
        }
    }

    private static List<StampedEvent> after(CoordinationState state, TopicName topic, ConsumerName keeper) {
        long trimmed = state.topics().seen(topic).first() - 1;
        return state.cursors().find(topic, keeper)
                .map(passed -> state.topics().events(topic, Math.max(passed, trimmed), Integer.MAX_VALUE))
                .orElse(List.of());
    }

    public static String listenerOf(StampedEvent letterOrMark) {
        return DeadLetterNames.listenerOf(letterOrMark.key().orElse(""));
    }

    public static String keyOfMark(StampedEvent letter) {
        return DeadLetterNames.keyOfMark(listenerOf(letter), letter.sequence());
    }

    private Stream<StampedEvent> letters() {
        return events.stream().filter(one -> one.type().equals(DeadLetterNames.TYPE) && !listenerOf(one).isEmpty());
    }

    private Set<String> marked(Predicate<StampedEvent> which) {
        return marks.stream().filter(which).flatMap(mark -> mark.key().stream()).collect(Collectors.toSet());
    }

    /** The letters about which nobody has decided, the oldest first. */
    public List<StampedEvent> waiting() {
        var marked = marked(any -> true);
        return letters().filter(letter -> !marked.contains(keyOfMark(letter))).toList();
    }

    /** Those, and the letters that their listeners have still to get again. */
    public List<StampedEvent> needed() {
        var done = marked(mark -> mark.type().equals(DeadLetterNames.DROPPED)
                || readers.getOrDefault(listenerOf(mark), Long.MAX_VALUE) >= mark.sequence());
        return letters().filter(letter -> !done.contains(keyOfMark(letter))).toList();
    }

    /** Where {@link #KEEPER} belongs. */
    public long passed() {
        return needed().stream().findFirst().map(oldest -> oldest.sequence() - 1).orElse(last);
    }

    /** Where {@link #KEEPER_OF_MARKS} belongs then: before the first mark of a letter that is kept. */
    public long marksPassed() {
        long passed = passed();
        var kept = letters()
                .filter(letter -> letter.sequence() > passed)
                .map(DeadLetterFacts::keyOfMark)
                .collect(Collectors.toSet());
        return marks.stream()
                .filter(mark -> mark.key().filter(kept::contains).isPresent())
                .findFirst()
                .map(mark -> mark.sequence() - 1)
                .orElse(lastMark);
    }

    /** One problem for each listener that has letters here. */
    List<Item> problems(CursorView keeper, Viewer viewer) {
        var waiting = Set.copyOf(waiting().stream().map(StampedEvent::sequence).toList());
        var byListener = needed().stream()
                .collect(Collectors.groupingBy(DeadLetterFacts::listenerOf, TreeMap::new, Collectors.toList()));
        return byListener.values().stream().map(letters -> problem(letters, waiting, keeper, viewer)).toList();
    }

    private static Item problem(List<StampedEvent> letters, Set<Long> waiting, CursorView keeper, Viewer viewer) {
        var listener = listenerOf(letters.getFirst());
        long requested = letters.stream().filter(letter -> !waiting.contains(letter.sequence())).count();
        return new Item(
                "dead-letters",
                Severity.warning,
                "Listener " + listener + " has " + TimeText.counted(letters.size(), "dead letter") + " in topic "
                        + keeper.topic() + ", the oldest for " + viewer.since(letters.getFirst().publishedAt()) + "."
                        + (requested > 0 ? " It has not yet got the " + requested + " to be delivered again." : ""),
                Optional.of(requested < letters.size()
                        ? "Read the errors, and deliver the letters again or drop them: synod dead-letters "
                                + keeper.topic()
                        : "If this lasts, start the listener under this name, and with this dead-letter topic."),
                Optional.of(new Subject(Subject.Kind.topic, keeper.topic().text())),
                Optional.of(listener));
    }
}

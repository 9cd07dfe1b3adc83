package dev.synod.spring.listener;

import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.SettledLetters;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.spring.DeadLetter;
import dev.synod.spring.internal.operator.Operators;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Works on the dead letters of the listeners that this process has. */
record OwnDeadLetters(Supplier<List<Listener>> listeners, Operators operators) implements DeadLetters {

    /** The dead-letter topic of each listener that has one. */
    private Map<String, String> topics() {
        var topics = new TreeMap<String, String>();
        listeners.get().forEach(one -> one.poison().ifPresent(poison -> topics.put(one.name(), poison.topic())));
        return topics;
    }

    @Override
    public List<Waiting> list() {
        var topics = topics();
        return topics.values().stream()
                .distinct()
                .map(topic -> OperatorRequest.of(OperatorRoute.DEAD_LETTERS, topic).with("limit", "1000"))
                .flatMap(request -> operators.send(request, EventPage.class).events().stream())
                .filter(event -> topics.containsKey(DeadLetterNames.listenerOf(event.key().orElse(""))))
                .map(event -> new Waiting(
                        event.topic(),
                        event.sequence(),
                        event.publishedAt(),
                        ApiRecords.read(event.data(), DeadLetter.class)))
                .toList();
    }

    @Override
    public boolean deliverAgain(Waiting letter) {
        return deliver(letter.topic(), Optional.of(letter.sequence()), letter.letter().listener()) > 0;
    }

    @Override
    public int deliverAllAgain(String listener) {
        var topics = topics();
        var topic = topics.get(listener);
        if (topic == null) {
            throw new IllegalArgumentException(
                    "no listener with dead letters has the name " + listener + ". These do: " + topics.keySet());
        }
        return deliver(topic, Optional.empty(), listener);
    }

    private int deliver(String topic, Optional<Long> sequence, String listener) {
        return settle(OperatorRequest.of(OperatorRoute.DELIVER_LETTERS, topic)
                .withBody(new DeliveryRequest(sequence, Optional.of(listener), Optional.empty())));
    }

    @Override
    public boolean drop(Waiting letter) {
        return settle(OperatorRequest.of(OperatorRoute.DROP_LETTER, letter.topic(), Long.toString(letter.sequence())))
                > 0;
    }

    private int settle(OperatorRequest request) {
        return operators.send(request, SettledLetters.class).letters();
    }
}

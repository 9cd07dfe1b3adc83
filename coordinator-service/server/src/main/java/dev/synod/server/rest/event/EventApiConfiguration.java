package dev.synod.server.rest.event;

import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.service.EventArchive;
import dev.synod.service.EventService;
import dev.synod.service.NodeClient;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** Registers the endpoints of events as Spring beans. */
@Import({
    EventFormats.class,
    TopicController.class,
    CloudEventController.class,
    CursorController.class,
    DeadLetterController.class,
    EventController.class,
    StampController.class
})
public class EventApiConfiguration {

    @Bean
    EventService eventService(NodeClient node, JsonMapper mapper, ObjectProvider<EventArchive> archive) {
        return new EventService(node, new JacksonEventJson(mapper), archive.stream().findFirst());
    }

    @Bean
    ServerSentEvents serverSentEvents(JsonMapper mapper, EventService events, UnreadAnswers unread) {
        return new ServerSentEvents(mapper, events.mapper(), unread);
    }
}

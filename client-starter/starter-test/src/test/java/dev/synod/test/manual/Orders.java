package dev.synod.test.manual;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.spring.CausalEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Orders {

    private final JdbcClient jdbc;
    private final Events events;

    Orders(JdbcClient jdbc, Events events) {
        this.jdbc = jdbc;
        this.events = events;
    }

    public record OrderPlaced(String order, long cents) {}

    @Transactional
    @CausalEvent(topic = "orders", type = "order.placed", key = "#{#result.order}")
    public OrderPlaced place(String order, long cents) {
        jdbc.sql("insert into placed_order (id, cents) values (?, ?)").params(order, cents).update();
        return new OrderPlaced(order, cents);
    }

    public List<Event> audit() {
        Event event = events.publish("audit", new Events.Publication("login", Optional.of("ann"), Map.of("ok", true)));
        List<Event> page = events.after("audit", event.sequence() - 1, Duration.ofSeconds(10));
        return page;
    }
}

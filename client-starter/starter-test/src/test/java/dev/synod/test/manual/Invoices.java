package dev.synod.test.manual;

import dev.synod.api.event.Event;
import dev.synod.spring.CausalListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

@Component
class Invoices {

    private final JdbcClient jdbc;

    Invoices(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @CausalListener(topic = "orders", name = "billing.invoices")
    public void invoice(Orders.OrderPlaced placed, Event event) {
        jdbc.sql("insert into invoice (event, cents) values (?, ?)").params(event.id(), placed.cents()).update();
    }
}

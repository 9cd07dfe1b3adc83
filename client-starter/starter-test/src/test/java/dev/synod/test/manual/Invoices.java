package dev.synod.test.manual;

import dev.synod.api.event.Event;
import dev.synod.spring.CausalListener;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

@Component
class Invoices {

    private final JdbcClient jdbc;

    Invoices(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @CausalListener(topic = "orders", name = "billing.invoices", types = "order.placed")
    public void invoice(Orders.OrderPlaced placed, Event event) {
        jdbc.sql("insert into invoice (event, cents) values (?, ?)").params(event.id(), placed.cents()).update();
    }

    @CausalListener(topic = "orders", name = "mails", types = "order.placed", attempts = 5, deadLetter = "mails.dead")
    public void confirm(Orders.OrderPlaced placed) {
        mail(placed.order());
    }

    private void mail(String order) {
        LoggerFactory.getLogger(Invoices.class).info("order {} is confirmed", order);
    }
}

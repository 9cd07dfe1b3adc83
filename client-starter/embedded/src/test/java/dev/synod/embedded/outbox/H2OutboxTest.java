package dev.synod.embedded.outbox;

/** The outbox in H2. */
class H2OutboxTest extends OutboxContract {

    @Override
    String url() {
        return "jdbc:h2:mem:outbox";
    }
}

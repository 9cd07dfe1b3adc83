package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which unused cursors may be those of the method {@code on} of the bean {@code invoices}? */
class ListenerOriginTest {

    @ParameterizedTest
    @CsvSource({
        "billing, billing.invoices.on, billing.invoices.handle, true",
        "billing, billing.invoices.on, billing.bills.handle, true",
        "billing, billing.invoices.on, invoices.on, true",
        "billing, billing.invoices.on, billing.audit, false",
        "billing, billing.invoices.on, shipping.invoices.on, false",
        "billing, invoicing, billing.invoices.on, true",
        "billing, invoicing, billing.invoices.handle, false",
        "'', invoices.on, invoices.handle, true",
        "'', invoices.on, bills.on, true",
        "'', invoices.on, shipping.parcels.on, false"
    })
    void aFormerName(String application, String present, String other, boolean mayBe) {
        assertThat(new ListenerOrigin(application, "invoices", "on").mayHaveHad(other, present)).isEqualTo(mayBe);
    }

    @ParameterizedTest
    @CsvSource({
        "accounts, accounts.invoices.on, billing.invoices.on, true",
        "'', invoices.on, billing.invoices.on, true",
        "accounts, accounts.invoices.on, billing.oldinvoices.on, false",
        "accounts, invoicing, billing.invoices.on, false"
    })
    void aNameInAnotherApplication(String application, String present, String other, boolean is) {
        var origin = new ListenerOrigin(application, "invoices", "on");

        assertThat(origin.isInOtherApplication(other, present)).isEqualTo(is);
    }
}

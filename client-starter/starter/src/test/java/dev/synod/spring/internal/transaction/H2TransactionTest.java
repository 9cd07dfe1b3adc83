package dev.synod.spring.internal.transaction;

/** Locks and transactions in H2. */
class H2TransactionTest extends TransactionContract {

    @Override
    String[] database() {
        return new String[] {"spring.datasource.generate-unique-name=true"};
    }
}

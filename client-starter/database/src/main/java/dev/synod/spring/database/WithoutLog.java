package dev.synod.spring.database;

import dev.synod.client.SynodClient;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.spring.boot.ChosenMode;
import dev.synod.spring.boot.EmbeddedEngine;
import dev.synod.spring.boot.SynodProperties.Mode;
import dev.synod.spring.internal.wiring.DatabaseMode;
import dev.synod.spring.internal.wiring.DatabaseMode.Reach;
import java.util.function.Supplier;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;

/** Takes the place of a log that a test does not need, or that a database in memory cannot keep. */
record WithoutLog(ApplicationContext context) implements DatabaseMode {

    static WithoutLog ofTest(ApplicationContext context) {
        if (ChosenMode.of(context) == Mode.EMBEDDED) {
            SynodTables.prepareForTest(context);
        }
        return new WithoutLog(context);
    }

    @Override
    public Reach reach() {
        return Reach.PROCESS;
    }

    @Override
    public SynodClient connect(Supplier<SynodClient> cluster) {
        return EmbeddedEngine.connect((DefaultListableBeanFactory) context.getAutowireCapableBeanFactory());
    }

    @Override
    public void serve(SessionKeeper keeper) {
        // A cluster in memory loses no commit, and ends with the context.
    }
}

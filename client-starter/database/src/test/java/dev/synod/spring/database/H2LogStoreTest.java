package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.LogStore.RowId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2LogStoreTest extends LogStoreContract {

    private final Path directory;

    H2LogStoreTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Override
    String emptyDatabase() {
        return Databases.h2(directory);
    }

    @Test
    void aStatementThatTheDriverRepeatsAppendsOnce() {
        store.createTables();
        var row = new NewRow(5, RowId.ORIGIN, 0, new byte[1]);
        store.append(row, 10);

        assertThat(store.append(row, 10)).hasSize(2);
    }
}

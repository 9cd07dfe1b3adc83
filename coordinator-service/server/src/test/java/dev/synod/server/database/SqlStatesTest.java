package dev.synod.server.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

final class SqlStatesTest {

    @Test
    void aCauseWithoutAMessageLeavesTheReasonToTheOneAroundIt() {
        var closed = new SQLException("An I/O error occurred.\nDetail", new EOFException());

        assertThat(SqlStates.reason(new IllegalStateException("outer", closed))).isEqualTo("An I/O error occurred.");
        assertThat(SqlStates.reason(new EOFException())).isEqualTo("no reason given");
    }
}

package dev.synod.server.journal.jpa;

import dev.synod.paxos.DiskId;
import dev.synod.server.database.SqlStates;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Notices at the start that the journal's database was a standby or a backup, which may lack the node's last votes.
 * PostgreSQL then has a new timeline: see "Timelines" in its manual, and decision 29.
 */
final class FailoverCheck {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverCheck.class);

    /** Not that of the last checkpoint, which is still the old one for a while after a promotion. */
    private static final String TIMELINE = "select left(pg_walfile_name(pg_current_wal_lsn()), 8)";

    /** The classes of SQL states for a function that is unsupported, missing or forbidden, or needs another setting. */
    private static final List<String> NOT_OFFERED = List.of("0A", "42", "55");

    private final DatabaseSettings settings;
    private final NodeKey key;
    private final DiskId disk;

    FailoverCheck(DatabaseSettings settings, NodeKey key, DiskId disk) {
        this.settings = settings;
        this.key = key;
        this.disk = disk;
    }

    /** Stores the timeline. Throws {@link JournalRefusedException} if it has changed, unless that is allowed. */
    void pass() {
        try (var connection = new SingleConnectionDataSource(settings.url(), true)) {
            connection.setConnectionProperties(JournalConnections.properties(settings));
            pass(JdbcClient.create(connection));
        }
    }

    private void pass(JdbcClient jdbc) {
        timeline(jdbc).ifPresent(now -> {
            jdbc.sql("select timeline from synod_journal_timeline where cluster = ? and node = ? and disk = ?")
                    .params(key.cluster(), key.node(), disk.number())
                    .query(Long.class)
                    .optional()
                    .filter(before -> before != now)
                    .ifPresent(before -> changed(before, now));
            jdbc.sql("""
                            insert into synod_journal_timeline (cluster, node, disk, timeline) values (?, ?, ?, ?)
                            on conflict (cluster, node, disk) do update set timeline = excluded.timeline""")
                    .params(key.cluster(), key.node(), disk.number(), now)
                    .update();
        });
    }

    private OptionalLong timeline(JdbcClient jdbc) {
        try {
            return OptionalLong.of(Long.parseLong(jdbc.sql(TIMELINE).query(String.class).single(), 16));
        } catch (DataAccessException failed) {
            if (NOT_OFFERED.stream().noneMatch(state -> SqlStates.tellsOf(failed, state))) {
                throw failed;
            }
            LOG.warn("synod.journal.url={} does not tell its timeline ({}), so this node cannot notice a failover."
                    + " Make sure that no failover loses data", settings, SqlStates.reason(failed));
            return OptionalLong.empty();
        }
    }

    private void changed(long before, long now) {
        var what = "synod.journal.url=" + settings.shownUrl() + " had a failover or a recovery: its timeline is " + now
                + " instead of " + before;
        if (settings.onFailover() == DatabaseSettings.OnFailover.STOP) {
            throw new JournalRefusedException(what + ". If it lost data, node " + key.node() + " has forgotten"
                    + " votes, and a lock could be granted twice. Then replace the node, or restore a backup if half of"
                    + " the voters or more used this database: docs/recovery.md. If it lost none, run \"update"
                    + " synod_journal_timeline set timeline = " + now + " where timeline = " + before + "\" in it, and"
                    + " start the node again. With synchronous standbys, set synod.journal.on-failover=continue."
                    + " In any case, make sure that the old primary cannot come back");
        }
        LOG.info("{}. The node starts, since synod.journal.on-failover is continue", what);
    }
}

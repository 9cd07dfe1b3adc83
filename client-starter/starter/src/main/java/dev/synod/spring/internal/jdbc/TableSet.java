package dev.synod.spring.internal.jdbc;

import dev.synod.spring.jdbc.TableSchema;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The tables of one feature, which one script creates, and the setting that says when. */
public enum TableSet {
    FENCE("fence", "synod_fence", "fence"),
    CURSOR("listener", "synod_cursor", "cursor"),
    OUTBOX("outbox", "synod_outbox", "outbox");

    private final String folder;
    private final String table;
    private final String prefix;

    TableSet(String folder, String table, String prefix) {
        this.folder = folder;
        this.table = table;
        this.prefix = prefix;
    }

    /** The schema of these tables. */
    public TableSchema schema(DataSource database, Environment settings) {
        return Schemas.of(table, database, settings);
    }

    /** The feature's own setting {@code initialize}. */
    public Optional<DatabaseInitializationMode> ownMode(Environment settings) {
        return mode(prefix, settings);
    }

    /** When the mode {@code database} creates all tables, if a setting says so. */
    public static Optional<DatabaseInitializationMode> modeOfAll(Environment settings) {
        return mode("database", settings).or(() -> FENCE.ownMode(settings));
    }

    private DatabaseInitializationMode mode(Environment settings) {
        return ownMode(settings)
                .or(() -> this == OUTBOX ? FENCE.ownMode(settings) : Optional.empty())
                .orElse(DatabaseInitializationMode.EMBEDDED);
    }

    private static Optional<DatabaseInitializationMode> mode(String prefix, Environment settings) {
        var name = "synod.client." + prefix + ".initialize";
        return Optional.ofNullable(Binder.get(settings).bind(name, DatabaseInitializationMode.class).orElse(null));
    }

    /** Whether an initializer is of any use. It connects at the start, and each {@code JdbcTemplate} depends on it. */
    public boolean mayCreate(Environment settings, @Nullable ClassLoader loader) {
        return switch (mode(settings)) {
            case ALWAYS -> true;
            case EMBEDDED -> ClassUtils.isPresent("org.h2.Driver", loader); // the only script
            case NEVER -> false;
        };
    }

    /** Creates the tables if the settings say so. */
    public TableInitializer initializer(DataSource database, Environment settings) {
        return initializer(database, settings, mode(settings));
    }

    public TableInitializer initializer(DataSource database, Environment settings, DatabaseInitializationMode mode) {
        return new TableInitializer(database, schema(database, settings), mode, folder);
    }
}

package dev.synod.spring.listener;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Settings for the listeners' cursors in the application's database.
 *
 * @param initialize When to create the table synod_cursor at start-up: always, never, or embedded (only in an embedded
 *     database).
 */
@ConfigurationProperties("synod.client.cursor")
public record SynodCursorProperties(@DefaultValue("embedded") DatabaseInitializationMode initialize) {}

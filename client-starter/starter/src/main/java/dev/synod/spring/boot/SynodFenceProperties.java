package dev.synod.spring.boot;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Settings for fencing in the application's database.
 *
 * @param initialize When to create the tables synod_fence and synod_firing at start-up: always, never, or embedded
 *     (only in an embedded database).
 * @param filter Whether to check the fencing tokens that requests send in the header Synod-Fence, and to answer 412 if
 *     one is stale. Larger tokens than the known ones are accepted, so enable it only if every caller may hold the
 *     locks. It needs servlets and a JDBC DataSource. It checks a request when it arrives, and again before the
 *     commit of each of its transactions.
 */
@ConfigurationProperties("synod.client.fence")
public record SynodFenceProperties(
        @DefaultValue("embedded") DatabaseInitializationMode initialize, @DefaultValue("false") boolean filter) {}

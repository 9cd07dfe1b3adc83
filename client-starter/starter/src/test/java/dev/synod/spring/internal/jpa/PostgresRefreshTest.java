package dev.synod.spring.internal.jpa;

import dev.synod.spring.fence.Postgres;
import org.springframework.jdbc.core.JdbcTemplate;

class PostgresRefreshTest extends RefreshContract {

    @Override
    String[] database() {
        new JdbcTemplate(Postgres.shared()).execute("create schema bank");
        return new String[] {
            "spring.datasource.url=" + Postgres.url() + "?currentSchema=bank", "spring.datasource.username=postgres"
        };
    }
}

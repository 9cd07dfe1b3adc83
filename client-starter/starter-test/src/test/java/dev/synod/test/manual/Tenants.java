package dev.synod.test.manual;

import dev.synod.spring.PartitionKeys;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

@Component
class Tenants implements PartitionKeys {

    private final JdbcClient jdbc;

    Tenants(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<String> keys() {
        return jdbc.sql("select id from tenant").query((row, number) -> row.getString(1)).list();
    }
}

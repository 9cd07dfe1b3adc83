package dev.synod.test.manual;

import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Accounts {

    private final JdbcClient jdbc;

    Accounts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @DistributedLock("account-#{#id}")
    @Transactional
    @Fenced
    public void credit(String id, long cents) {
        store(id, balance(id) + cents);
    }

    @Transactional
    @Fenced
    public void move(String from, String to, long cents) {
        store(from, balance(from) - cents);
        store(to, balance(to) + cents);
    }

    public long balance(String id) {
        return jdbc.sql("select cents from account where id = ?").param(id).query(Long.class).optional().orElse(0L);
    }

    private void store(String id, long cents) {
        jdbc.sql("merge into account (id, cents) values (?, ?)").params(id, cents).update();
    }
}

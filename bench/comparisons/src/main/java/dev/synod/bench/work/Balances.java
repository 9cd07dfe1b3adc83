package dev.synod.bench.work;

import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The transaction that all contenders run: it reads a balance and writes it back. Without a lock it loses updates. */
class Balances {

    private final JdbcTemplate jdbc;

    Balances(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    public void deposit(int account) {
        add(jdbc, account);
    }

    @Transactional
    public void deposit(int account, Runnable then) {
        add(jdbc, account);
        then.run();
    }

    static void add(JdbcTemplate jdbc, int account) {
        var balance = jdbc.queryForObject("select balance from account where id = ?", Long.class, account);
        jdbc.update("update account set balance = ? where id = ?", Objects.requireNonNull(balance) + 1, account);
    }

    public long total() {
        return Objects.requireNonNull(jdbc.queryForObject("select sum(balance) from account", Long.class));
    }
}

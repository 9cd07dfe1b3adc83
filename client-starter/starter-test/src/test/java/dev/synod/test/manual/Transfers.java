package dev.synod.test.manual;

import dev.synod.client.HeldLock;
import dev.synod.client.Locks;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.springframework.stereotype.Service;

@Service
class Transfers {

    private final Locks locks;
    private final Accounts accounts;

    Transfers(Locks locks, Accounts accounts) {
        this.locks = locks;
        this.accounts = accounts;
    }

    public boolean transfer(String from, String to, long cents) {
        var names = new TreeSet<>(List.of("account-" + from, "account-" + to));
        Optional<HeldLock> granted = locks.tryAcquireAll(names, Duration.ofSeconds(5));
        if (granted.isEmpty()) {
            return false;
        }
        try (HeldLock both = granted.get()) {
            return CurrentLease.with(both, () -> {
                accounts.move(from, to, cents);
                return true;
            });
        }
    }
}

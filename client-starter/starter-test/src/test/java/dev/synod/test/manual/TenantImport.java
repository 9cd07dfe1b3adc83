package dev.synod.test.manual;

import dev.synod.spring.Fenced;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class TenantImport {

    private final WorkLog workLog;

    TenantImport(WorkLog workLog) {
        this.workLog = workLog;
    }

    @Scheduled(fixedDelayString = "10m")
    @Partitioned(name = "tenants", keysFrom = Tenants.class)
    @Transactional
    @Fenced
    public void importOrders() {
        importOrdersOf(CurrentLease.partition().key());
    }

    private void importOrdersOf(String tenant) {
        workLog.note("imported " + tenant);
    }
}

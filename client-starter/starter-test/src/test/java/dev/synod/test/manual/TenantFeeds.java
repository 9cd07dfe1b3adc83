package dev.synod.test.manual;

import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.spring.Partitioned;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

@Component
@Partitioned("tenants")
class TenantFeeds implements PartitionListener {

    @Override
    public void assigned(Partition partition) {
        connect(partition.key(), partition.fencingToken());
    }

    @Override
    public void revoked(Partition partition) {
        disconnect(partition.key());
    }

    @Autowired
    private WorkLog workLog;

    private void connect(String tenant, long fencingToken) {
        workLog.note(fencingToken > 0 ? "connected " + tenant : "has no token");
    }

    private void disconnect(String tenant) {
        workLog.note("disconnected " + tenant);
    }
}

package dev.synod.spring.internal.partition;

import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.spring.aop.CurrentLease;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Tells the beans that listen to one group of its keys, with the key as the {@link CurrentLease}. */
final class GroupListeners implements PartitionListener {

    private final List<PartitionListener> beans = new CopyOnWriteArrayList<>();

    /** The beans that have heard of each key, the last one first. If one throws, the later ones hear nothing. */
    private final Map<Partition, Deque<PartitionListener>> told = new ConcurrentHashMap<>();

    void add(PartitionListener bean) {
        beans.add(bean);
    }

    @Override
    public void assigned(Partition partition) {
        for (var bean : beans) {
            told.computeIfAbsent(partition, first -> new ArrayDeque<>()).push(bean);
            under(partition, () -> bean.assigned(partition));
        }
    }

    @Override
    public void revoked(Partition partition) {
        var heard = told.remove(partition);
        for (var bean : heard == null ? List.<PartitionListener>of() : heard) {
            try {
                under(partition, () -> bean.revoked(partition));
            } catch (Exception | Error e) { // the other beans must stop too; Kotlin throws checked exceptions
                LoggerFactory.getLogger(GroupListeners.class)
                        .error("{} failed to give up {}", bean.getClass().getName(), partition.name(), e);
            }
        }
    }

    private static void under(Partition partition, Runnable call) {
        CurrentLease.with(partition, () -> {
            call.run();
            return true;
        });
    }
}

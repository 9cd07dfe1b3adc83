package dev.synod.coordination.state;

import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides what gives way to new events if their memory is used up. From feature level 12 on, the order is:
 *
 * <ol>
 *   <li>what released locks and former leaders have left, and idempotency keys, each down to a share;
 *   <li>old events that no cursor and no archive holds;
 *   <li>from level 13 on, whole topics without a cursor. Beyond their share, they go even if there is room;
 *   <li>all other idempotency keys.
 * </ol>
 *
 * @param left the contexts of released locks, and those of former leaders
 */
record EventRoom(StateMeter meter, TopicTable topics, PublishKeys keys, List<ReleaseContexts<?>> left) {

    /** Keys keep one in so many bytes of the state's limit while old events can give way. */
    private static final int SHARES_OF_KEYS = 8;

    /** Topics without a cursor may take one in so many bytes of the state's limit with their newest events. */
    private static final int SHARES_WITHOUT_CURSOR = 5;

    /** One context of each kind is kept for so many bytes of the state's limit: 8,192 by default. */
    private static final int BYTES_FOR_A_CONTEXT = 8_192;

    /** No key takes less. So a decree forgets enough of them if it forgets one for so many bytes that it needs. */
    private static final int SMALLEST_KEY = 200;

    /** How many more a decree may forget, if other things have grown since the last one. */
    private static final int MORE_AT_ONCE = 16;

    /** Returns the refusal if there is no memory for so many more bytes in a topic. */
    Optional<Outcome> make(TopicName topic, long bytes) {
        Optional<Outcome> refusal = meter.isFullForEvents(bytes) ? makeIfFull(topic, bytes) : Optional.empty();
        if (refusal.isEmpty()) {
            giveWay(bytes, () -> topics.bytesWithoutCursor() > meter.limit() / SHARES_WITHOUT_CURSOR
                    && deleteOneBeside(topic));
        }
        return refusal;
    }

    private Optional<Outcome> makeIfFull(TopicName topic, long bytes) {
        long before = meter.memory().used();
        if (!meter.rules().includes(Rules.LEVEL_12)) {
            return topics.makeRoom(topic, bytes, before);
        }
        giveWay(bytes, () -> meter.isFullForEvents(bytes) && forgetOneBeyondShare());
        giveWay(bytes, () -> needsWholeTopics(bytes) && deleteOneBeside(topic));
        if (topics.makeRoom(topic, bytes, before).isEmpty()) {
            return Optional.empty();
        }
        giveWay(bytes, () -> meter.lacksRoomForEvents(bytes) && (keys.forgetOneOfSessions() || keys.forgetOldest()));
        return topics.makeRoom(topic, bytes, before);
    }

    /** Returns whether the old events are not enough, and no topic would go in vain. */
    private boolean needsWholeTopics(long bytes) {
        long missing = bytes - meter.spareEvents();
        return meter.lacksRoomForEvents(missing)
                && !meter.lacksRoomForEvents(missing - meter.keys() - topics.bytesWithoutCursor());
    }

    private boolean deleteOneBeside(TopicName topic) {
        return meter.rules().includes(Rules.LEVEL_13) && topics.deleteOneWithoutCursor(other -> !other.equals(topic));
    }

    private void giveWay(long bytes, BooleanSupplier forgetsOne) {
        for (long left = MORE_AT_ONCE + bytes / SMALLEST_KEY; left > 0 && forgetsOne.getAsBoolean(); left--) {
            meter.work(1);
        }
    }

    private boolean forgetOneBeyondShare() {
        for (ReleaseContexts<?> contexts : left) {
            if (contexts.count() > Math.max(Remnants.KEPT, meter.limit() / BYTES_FOR_A_CONTEXT)) {
                return contexts.forgetOldest();
            }
        }
        return meter.keys() > meter.limit() / SHARES_OF_KEYS && keys.forgetOldest();
    }
}

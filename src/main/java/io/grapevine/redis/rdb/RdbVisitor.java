package io.grapevine.redis.rdb;

import io.grapevine.types.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the elements of one value from an {@link RdbDecoder}, in the order of the dump. By default, it ignores them. */
public interface RdbVisitor {

    long NO_DEADLINE = -1;

    default void onString(byte[] text) {}

    default void onListElement(byte[] element) {}

    default void onSetMember(byte[] member) {}

    default void onScoredMember(byte[] member, double score) {}

    /** @param deadlineMillis in Unix time, or {@link #NO_DEADLINE} */
    default void onHashField(byte[] name, byte[] text, long deadlineMillis) {}

    /** @param content field names and values, alternating */
    default void onStreamEntry(StreamId id, List<byte[]> content) {}

    /** Follows the last entry of a stream, and precedes its groups. */
    default void onStreamCounters(StreamId last, StreamId lastRemoved, long addedCount) {}

    /** @param readCount null in a dump of Redis 6 or earlier */
    default void onGroup(byte[] name, StreamId lastDelivered, @Nullable Long readCount) {}

    /** A consumer of the latest group. */
    default void onConsumer(byte[] name, long seenMillis, long activeMillis) {}

    /** A pending entry of the latest group. The stream may no longer contain it. */
    default void onPending(StreamId id, byte[] consumer, long deliveredMillis, int deliveryCount) {}
}

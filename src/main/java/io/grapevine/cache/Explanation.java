package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Removal;
import io.grapevine.node.KeyStatus;
import io.grapevine.replication.DotQuery;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a key on this node with its reasons, and what the other members know of it.
 *
 * @param now the time of this state
 * @param live the entry that the cluster shares; null if there is none
 * @param local the local entry that this node shows instead; null if there is none
 * @param end how the key's last entry ended; null if this node does not remember it
 * @param writers the names of the nodes that made the writes mentioned here, by the origins of these writes, as far as known
 * @param answers the answers of the members that were asked
 * @param notAskedCount how many other members were not asked
 */
public record Explanation(
        String key,
        Now now,
        KeyStatus.State state,
        @Nullable Live live,
        @Nullable CacheEntry local,
        @Nullable Removal end,
        SortedMap<Origin, String> writers,
        List<DotQuery.MemberAnswer> answers,
        int notAskedCount) {

    /**
     * A shared entry and its history.
     *
     * @param dot identifies the write
     * @param rank the timestamp by which writes to the same key are compared: the highest one is kept
     * @param writtenMillis when the entry was written, in Unix milliseconds by the writer's clock
     * @param sinceNanos when the entry arrived at this node, by its monotonic clock; {@link io.grapevine.base.Deadlines#NEVER} if
     *     the node does not remember
     * @param hidden whether this node does not show the entry, because it was removed only here
     */
    public record Live(CacheEntry entry, Dot dot, long rank, long writtenMillis, long sinceNanos, boolean hidden) {}
}

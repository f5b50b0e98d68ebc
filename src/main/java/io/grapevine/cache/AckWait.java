package io.grapevine.cache;

import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.replication.send.CopyQuery;
import java.util.Set;
import java.util.function.Supplier;

/** Waits until enough members hold a write. The caller decides for how long, and has to call {@link #end}. */
public final class AckWait {

    private final Supplier<AckResult> end;

    private AckWait(Supplier<AckResult> end) {
        this.end = end;
    }

    /**
     * @param onReached called once enough members hold the write, or if nothing can be waited for. It may run under the node's lock and before
     *     this method returns, so it only wakes the caller
     */
    static AckWait begin(ByteKeyCache cache, WriteResult written, Acks acks, Runnable onReached) {
        CacheEntry entry = written.entry();
        if (written.isDone() && entry != null && entry.stored().isStrong()) {
            return new AckWait(cache.owners().leader().awaitAcks(acks, onReached));
        }
        Dot dot = written.dot();
        return cache.driver().call((node, now) -> {
            boolean ended = written.removed() != null;
            Quorum quorum = acks == Acks.LIVING
                    ? Quorum.of(node.replication().queries().livingCount())
                    : AckQuorum.of(node.roster(), acks);
            int needed = 1 + quorum.missing(Set.of());
            CopyQuery query = needed <= 1 || dot == null ? null
                    : acks == Acks.LIVING ? node.replication().queries().countLivingCopies(now, dot, ended, onReached)
                    : node.replication().queries().countCopies(now, dot, ended, quorum, onReached);
            if (query == null) {
                onReached.run();
                return new AckWait(() -> new AckResult(1, needed));
            }
            return new AckWait(() -> end(cache, query));
        });
    }

    private static AckResult end(ByteKeyCache cache, CopyQuery query) {
        return cache.driver().call((node, now) -> {
            node.replication().queries().end(query);
            return new AckResult(query.count(), query.needed());
        });
    }

    /** Stops waiting, and returns how many members hold the write. */
    public AckResult end() {
        return end.get();
    }
}

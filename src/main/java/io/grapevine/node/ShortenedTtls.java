package io.grapevine.node;

import io.grapevine.base.ContentHash;
import io.grapevine.base.Now;
import io.grapevine.base.ValueId;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.HybridClock;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.Removals;
import io.grapevine.replication.Removals.Kind;

/**
 * Records the touches that shorten the TTL of a value while a member is absent. The version that this member brings
 * back has to get the shorter TTL. The expired entry passes it on, but a restarted node can lack that entry.
 */
final class ShortenedTtls {

    /** Keeps the ids of these records apart from those of {@link EndedValues}. */
    private static final long TOUCH = -6;

    private static final long MILLI_NANOS = 1_000_000;

    private final OrMap map;
    private final Removals removals;

    ShortenedTtls(OrMap map, Removals removals) {
        this.map = map;
        this.removals = removals;
    }

    /** An entry that an absent member may hold has got a shorter TTL. */
    void onShortened(Now now, Entry entry) {
        if (entry.wasTouched()) {
            long id = idOf(entry);
            long deadlineMillis = millisAt(now) + entry.leftNanos(now.nanos()) / MILLI_NANOS;
            removals.putValue(Kind.SUPERSEDED, id, entry.touch(), true);
            removals.putValue(Kind.SUPERSEDED, deadlineId(id, entry.touch()), deadlineMillis, true);
        }
    }

    /** The timestamp of a touch that this version has missed, and whose TTL has run out; 0 if there is none. */
    long missedTouch(Now now, Entry version) {
        if (!removals.mayHave(Kind.SUPERSEDED)) {
            return 0;
        }
        long id = idOf(version);
        long touch = removals.get(Kind.SUPERSEDED, id);
        if (touch == 0 || touch <= version.ttlSetAt(map.values().idOf(version))) {
            return 0;
        }
        long deadlineMillis = removals.get(Kind.SUPERSEDED, deadlineId(id, touch));
        return deadlineMillis > 0 && deadlineMillis < millisAt(now) ? touch : 0;
    }

    private long idOf(Entry version) {
        ValueId value = map.values().idOf(version);
        // Values that were backdated can share a beginning.
        return ContentHash.of(ContentHash.of(version.keyHash(), TOUCH, value.began()), value.run(), value.created());
    }

    private static long deadlineId(long id, long touch) {
        return ContentHash.of(id, TOUCH, touch);
    }

    private long millisAt(Now now) {
        return HybridClock.millis(map.hlc().at(now));
    }
}

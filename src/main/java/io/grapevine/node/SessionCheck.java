package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.Removal;
import io.grapevine.protocol.SeenKey;
import io.grapevine.protocol.Session;
import io.grapevine.replication.MemberQueries;
import io.grapevine.replication.Replication;
import io.grapevine.replication.send.CopyQuery;
import io.grapevine.roster.RosterView;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may answer one request of a session: whether it shows nothing older than the client has seen
 * (docs/CONSISTENCY.md). The caller asks until it may, or gives up, and has to call {@link #end}.
 *
 * <p>That a dot was seen here does not suffice. Removals can arrive before those of older entries of the same key, which are then shown for a
 * moment. So the entry that is shown decides: it is newer if the node that answered the client last cannot have heard of it by then. Otherwise all
 * members are asked whether the entry has ended.
 *
 * <p>Callers hold the node's lock.
 */
public final class SessionCheck {

    /** An entry that should have arrived is fetched after this time. */
    private static final long FETCH_AFTER_NANOS = 10_000_000L;
    /** A token names so many concurrent versions of a key. Further ones would displace too many other keys. */
    private static final int MAX_VERSIONS = 4;

    private final OrMap map;
    private final Replication replication;
    private final MemberQueries queries;
    private final RosterView roster;
    private final Session session;
    private final List<SeenKey> asked;
    private final long begunNanos;
    private final Map<Dot, CopyQuery> doubts = new LinkedHashMap<>();
    private final Map<Dot, CopyQuery> searches = new LinkedHashMap<>();
    private boolean fetched;
    /** All members have what this node has, and had it at this time, by the wall clock of each. */
    private long everywhereMillis;

    /** @param key the only key of the request; null if it concerns all keys */
    SessionCheck(OrMap map, Replication replication, RosterView roster, Session session, @Nullable Key key, Now now) {
        this.map = map;
        this.replication = replication;
        this.queries = replication.queries();
        this.roster = roster;
        this.session = session;
        this.begunNanos = now.nanos();
        this.asked = key == null ? session.keys() : session.allOf(key.hash());
    }

    /** Whether the node may answer at this moment. One that is not ready, and so lacks entries, may not. */
    public boolean isFresh(Now now) {
        if (replication.readiness().unreadyReason(now) != null) {
            return false;
        }
        boolean areAllFresh = true;
        for (SeenKey seen : asked) {
            // The questions about all keys travel together.
            areAllFresh &= isFresh(now, seen);
        }
        if (!areAllFresh) {
            return false;
        }
        everywhereMillis = session.keys().isEmpty() ? 0 : everywhereMillis();
        return true;
    }

    private long everywhereMillis() {
        long millis = queries.everywhereMillis();
        return millis == 0 || isAnyAbsent() ? 0 : millis;
    }

    private boolean isAnyAbsent() {
        return roster.isAnyAbsent() || !roster.isCurrent();
    }

    private boolean isFresh(Now now, SeenKey seen) {
        Entry shown = map.live(seen.keyHash(), now.nanos());
        boolean known = map.dots().state(seen.dot()) != OrMap.State.UNKNOWN || map.lapsed().hasExpired(seen.dot());
        if (shown == null) {
            // An entry is only gone where it has ended, or where it has not arrived.
            return seen.ended() || known || isGoneEverywhere(now, seen.dot());
        }
        if (!seen.equals(session.of(seen.keyHash()))) {
            // A concurrent version only has to be known. The newest one decides the rest.
            return known || shown.kind() != EntryKind.TYPED || isGoneEverywhere(now, seen.dot());
        }
        if (shown.dot().equals(seen.dot())) {
            // A renewal brings back what the client saw expire. All members then hold the entry again.
            return !seen.ended() || seen.isBefore(everywhereMillis());
        }
        // A late change does not outlive the removal of its value, unless it adds to a collection.
        boolean endsWithValue = seen.ended() && !TypedCopies.typeOf(shown).isCollection();
        if ((endsWithValue ? map.values().idOf(shown).began() : shown.timestamp()) > seen.clock()) {
            // A later copy of a value that merges may lack what the client has written.
            return known || shown.kind() != EntryKind.TYPED || isGoneEverywhere(now, seen.dot());
        }
        return (known || isGoneEverywhere(now, seen.dot())) && hasSurvived(now, shown.dot());
    }

    private void fetchLater(Now now, Dot dot) {
        if (!fetched && now.nanos() - begunNanos >= FETCH_AFTER_NANOS) {
            fetched = true;
            queries.fetch(now, dot);
        }
    }

    /**
     * Whether an entry that is unknown here can never arrive, because no member knows it and none is absent. An entry
     * that had expired before an earlier restart, or was not loaded for lack of memory, leaves no other trace.
     */
    private boolean isGoneEverywhere(Now now, Dot dot) {
        fetchLater(now, dot);
        if (!fetched || isAnyAbsent()) {
            return false;
        }
        CopyQuery search = searches.computeIfAbsent(
                dot, missing -> queries.countCopies(now, missing, false, queries.livingCount() + 1, () -> {}));
        return search != null && search.count() == 1 && queries.isAnswered(search);
    }

    /** Whether no member says that an entry has ended. The client may have been told so. */
    private boolean hasSurvived(Now now, Dot dot) {
        CopyQuery doubt = doubts.get(dot);
        if (doubt == null) {
            doubt = queries.countCopies(now, dot, true, queries.livingCount() + 1, () -> {});
            if (doubt == null) {
                return false;
            }
            doubts.put(dot, doubt);
        }
        return doubt.count() == 1 && queries.isAnswered(doubt);
    }

    /** What the client has seen after this request: what the node shows of the key at this moment. Call it together with the operation. */
    public Session after(Now now, Key key) {
        // What the client saw before that, on whichever node, is on all of them.
        Session kept = session.since(everywhereMillis);
        SeenKey before = session.of(key.hash());
        long clock = Math.max(map.hlc().at(now), before == null ? 0 : before.clock());
        Entry shown = map.live(key.hash(), now.nanos());
        if (shown != null) {
            List<Entry> copies = shown.kind() == EntryKind.TYPED ? map.copies(shown, now.nanos()) : List.of();
            return kept.with(Stream.concat(Stream.of(shown), copies.stream()).map(Entry::dot).distinct()
                    .limit(MAX_VERSIONS).map(dot -> new SeenKey(key.hash(), dot, false, clock)).toList());
        }
        Dot ended = lastEnded(key, before);
        if (ended == null) {
            // That removal may be of another key. The token's clock still makes nodes check older entries of this key.
            ended = replication.deltas().earlyRemovals().latest(now);
        }
        return ended == null ? kept : kept.with(new SeenKey(key.hash(), ended, true, clock));
    }

    /** The last entry of a key, as far as the client and this node know; null if neither knows one. */
    private @Nullable Dot lastEnded(Key key, @Nullable SeenKey before) {
        if (before != null && before.ended() && map.dots().state(before.dot()) == OrMap.State.UNKNOWN) {
            // It is newer than the last one that ended here: this node has not heard of it yet.
            return before.dot();
        }
        Removal end = map.lastRemoval(key);
        return end != null && end.dot() != null && end.cause() != null ? end.dot() : before == null ? null : before.dot();
    }

    /** Ends the questions to other members. */
    public void end() {
        doubts.values().forEach(queries::end);
        doubts.clear();
        searches.values().forEach(queries::end);
        searches.clear();
    }
}

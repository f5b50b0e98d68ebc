package io.grapevine.replication.receive;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.replication.send.PendingChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which dots were replaced by entries that were announced and are not here yet.
 *
 * <p>They are dead, but without the new entry the key would disappear for a moment, or for good if the node that has it crashes. So they die when the entry arrives, when
 * its successor does, or when this node hears that the key was removed. That may be long before the entry could be fetched, and then nobody else would tell of them.
 */
public final class AnnouncedKills {

    static final int MAX_ENTRIES = 16_384;
    /** The dots of all entries, about 7 MiB. Past either limit, the oldest entries are left to an exchange. */
    public static final int MAX_DOTS = 1 << 18;
    /** For so long after the last announcement of an entry that is not being fetched. An exchange finds what is left. */
    static final long KEPT_NANOS = 10_000_000_000L;

    private record KeptKills(List<Dot> kills, long sinceNanos) {}

    /** By the dot of the entry, the one that was announced first at the beginning. */
    private final Map<Dot, KeptKills> entries = new LinkedHashMap<>();
    private int dotCount;

    /** An entry was announced, perhaps again: another node may know of more that it has replaced. */
    public void add(Now now, Dot entry, List<Dot> kills) {
        if (kills.isEmpty()) {
            return;
        }
        Set<Dot> all = new LinkedHashSet<>();
        KeptKills known = remove(entry);
        if (known != null) {
            all.addAll(known.kills);
        }
        for (Dot kill : kills) {
            KeptKills before = entries.get(kill);
            if (before != null) {
                all.addAll(before.kills);
            }
            all.add(kill);
        }
        all.remove(entry);
        while (entries.size() >= MAX_ENTRIES || dotCount >= MAX_DOTS) {
            remove(entries.keySet().iterator().next());
        }
        put(entry, new KeptKills(most(new ArrayList<>(all)), now.nanos()));
    }

    /** The first one is mostly what this node has. If there are too many, the next ones are left to an exchange. */
    private static List<Dot> most(List<Dot> kills) {
        if (kills.size() > PendingChange.MAX_KILLS) {
            kills.subList(1, kills.size() - PendingChange.MAX_KILLS + 1).clear();
        }
        return kills;
    }

    /** The first dot that an entry has replaced, which is mostly the one that this node has; null if none is known. */
    public @Nullable Dot first(Dot entry) {
        KeptKills kept = entries.get(entry);
        return kept == null ? null : kept.kills.get(0);
    }

    void forget(Dot entry) {
        remove(entry);
    }

    /**
     * Forgets what these dots have replaced, because it can die now.
     *
     * @param arrived an entry that is here now; null if there is none
     * @param dead the dots that it has replaced, or that have ended without a successor
     * @return all that is dead, the oldest first
     */
    List<Dot> take(@Nullable Dot arrived, List<Dot> dead) {
        if (entries.isEmpty() || !isKnown(arrived, dead)) {
            return dead;
        }
        Set<Dot> all = new LinkedHashSet<>();
        ArrayDeque<Dot> next = new ArrayDeque<>(dead);
        if (arrived != null) {
            next.add(arrived);
        }
        for (Dot dot = next.poll(); dot != null; dot = next.poll()) {
            KeptKills kept = remove(dot);
            if (kept != null) {
                all.addAll(kept.kills);
                next.addAll(kept.kills);
            }
        }
        all.addAll(dead);
        all.remove(arrived);
        return most(new ArrayList<>(all));
    }

    private boolean isKnown(@Nullable Dot arrived, List<Dot> dead) {
        for (int i = 0; i < dead.size(); i++) {
            if (entries.containsKey(dead.get(i))) {
                return true;
            }
        }
        return arrived != null && entries.containsKey(arrived);
    }

    /** Forgets what is old, except for entries that are still being fetched. */
    void forget(Now now, Predicate<Dot> isWanted) {
        while (!entries.isEmpty()) {
            Map.Entry<Dot, KeptKills> oldest = entries.entrySet().iterator().next();
            KeptKills kept = oldest.getValue();
            if (now.nanos() - kept.sinceNanos < KEPT_NANOS) {
                return;
            }
            Dot entry = oldest.getKey();
            remove(entry);
            if (isWanted.test(entry)) {
                put(entry, new KeptKills(kept.kills, now.nanos()));
            }
        }
    }

    void clear() {
        entries.clear();
        dotCount = 0;
    }

    private void put(Dot entry, KeptKills kept) {
        entries.put(entry, kept);
        dotCount += kept.kills.size();
    }

    private @Nullable KeptKills remove(Dot entry) {
        KeptKills kept = entries.remove(entry);
        dotCount -= kept == null ? 0 : kept.kills.size();
        return kept;
    }
}

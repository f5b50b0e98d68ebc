package io.grapevine.tools.sim;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks what replicas show against what clients wrote. It knows all writes, what each replica has been seen to know of
 * them, and the guarantees (docs/CONCEPTS.md, "Guarantees"). It knows nothing of the replication protocol,
 * because a second implementation could have the same faults.
 *
 * <p>After every event that changed a replica, it checks keys of that replica. In a small cluster with few keys it checks
 * all of them, otherwise those whose last writes are still spreading, and some of the others in rotation.
 */
final class Oracle {

    /** How many keys are checked after every event that changed a replica. */
    static final int LOOKED_AT = 64;
    /** The same for large clusters, which have more events. */
    private static final int LOOKED_AT_OF_MANY = 4;
    /**
     * Up to this many nodes, the oracle remembers dead writes, and checks what each process knows when it first becomes
     * ready.
     */
    static final int CLOSELY_WATCHED_NODES = 64;

    private final SimulatedHosts cluster;
    private final WriteHistory ledger;
    private final boolean evicts;
    private final Map<ProcessRun, ReplicaView> views = new LinkedHashMap<>();
    private final Map<Origin, ProcessRun> origins = new LinkedHashMap<>();
    private final PropagationTimes propagation;
    private final KeyCheck keyCheck;
    private final ReadinessCheck readinessCheck;
    private final boolean closely;
    /** Whether all keys are checked after every event. Then the oracle knows which event brought which write. */
    private final boolean exact;
    private long serial;

    Oracle(SimulatedHosts cluster, WriteHistory ledger, PropagationTimes propagation, boolean evicts) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.propagation = propagation;
        this.evicts = evicts;
        closely = cluster.scenario.nodes() <= CLOSELY_WATCHED_NODES;
        exact = closely && ledger.keys() <= LOOKED_AT;
        keyCheck = new KeyCheck(cluster, ledger, propagation, views, evicts, closely, exact);
        readinessCheck = new ReadinessCheck(cluster);
    }

    // ---- events

    void onStarted(ProcessRun run) {
        views.put(run, new ReplicaView(run, ledger.keys()));
        checkOrigin(run);
        if (closely && !evicts) {
            readinessCheck.onStarted(run);
        }
    }

    void onEnded(ProcessRun run) {
        views.remove(run);
        readinessCheck.onEnded(run);
    }

    /** Checks that no two processes have the same origin: they would give two writes the same dot. */
    private void checkOrigin(ProcessRun run) {
        ProcessRun other = origins.putIfAbsent(run.node.map().self(), run);
        if (other != null && other != run) {
            throw cluster.violated("no dot is issued twice", run + " has the origin of " + other);
        }
    }

    /** Checks the key before a client writes it, so that the oracle knows which entry the write replaces. */
    void beforeWrite(ProcessRun run, int key) {
        keyCheck.check(view(run), key);
    }

    void afterPut(ProcessRun run, int key, MapChange change, long ttlNanos, int valueBytes) {
        Entry entry = change.entry();
        if (entry == null) {
            throw cluster.violated("a put is a dot", run + " answered a put of key-" + key + " without an entry");
        }
        WriteRecord put = WriteRecord.put(entry.dot(), key, entry.timestamp(), ttlNanos, cluster.nanos(), valueBytes, serial);
        WriteRecord heard = view(run).highest;
        if (heard != null && !put.ranksAbove(heard)) {
            throw cluster.violated("a put ranks above all that its node had heard of", run + " gave " + put + " timestamp "
                    + put.timestamp + ", but already knew " + heard + " with " + heard.timestamp);
        }
        addWrite(run, put);
    }

    /** @param entry an entry that stayed the same write, and now lives for ever */
    void afterTouchInPlace(ProcessRun run, int key, Entry entry) {
        WriteRecord write = ledger.get(entry.dot());
        if (write == null || write.key != key) {
            throw cluster.violated("nothing is shown that nobody wrote", run + " touched " + entry.dot() + " of key-" + key);
        }
        write.touched = true;
        write.touches.add(entry.touch());
    }

    void afterRemove(ProcessRun run, int key, Dot dot) {
        addWrite(run, WriteRecord.remove(dot, key, cluster.nanos()));
    }

    /** A remove also ends the local entry of this node, even if there was no shared entry to remove. */
    void afterAnyRemove(ProcessRun run, int key) {
        view(run).key(key).local = null;
    }

    void afterPutLocal(ProcessRun run, int key, long ttlNanos, long serial) {
        KeyView known = view(run).key(key);
        WriteRecord local = WriteRecord.local(key, ttlNanos, cluster.nanos());
        known.local = new KeyView.Local(serial, local.earliestEndNanos(), local.latestEndNanos(), known.live(),
                known.heldCount, known.deadCount);
        // If the put has caused an eviction, afterInput counts that first, and then checks all keys.
        if (run.node.map().own().issued() == ledger.highest(run.node.map().self())) {
            keyCheck.check(view(run), key);
        }
    }

    void afterRemoveLocal(ProcessRun run, int key) {
        KeyView known = view(run).key(key);
        known.local = null;
        for (KeyView.HeldWrite held : known.open) {
            held.hidden |= held.live;
        }
        keyCheck.check(view(run), key);
    }

    /** The number that the next put carries in its value. */
    long nextSerial() {
        return ++serial;
    }

    private void addWrite(ProcessRun run, WriteRecord written) {
        String fault = ledger.addWrite(written);
        if (fault != null) {
            throw cluster.violated("no dot is issued twice", run + ": " + fault);
        }
        for (KeyView.HeldWrite held : view(run).key(written.key).open) {
            if ((held.live || held.expired) && held.written != written) {
                held.written.endedBy.add(written);
            }
        }
        propagation.onWritten(written);
    }

    void afterInput(ProcessRun run, @Nullable ProcessRun from, long transitNanos) {
        ReplicaView view = view(run);
        if (closely && !evicts) {
            readinessCheck.afterInput(run);
        }
        boolean evicted = countEvictions(view);
        if (run.node.map().counts().shed() > 0 || run.roomless > 0) {
            keyCheck.onShed();
        }
        keyCheck.onInput(run, from, transitNanos);
        long digest = run.node.map().digest();
        boolean changed = digest != view.digest || !view.looked;
        if (!changed && cluster.nanos() < view.nextEndNanos) {
            return;
        }
        view.digest = digest;
        view.looked = true;
        view.nextEndNanos = Long.MAX_VALUE;
        int keys = ledger.keys();
        int inTurn = closely ? LOOKED_AT : LOOKED_AT_OF_MANY;
        if (!exact) {
            for (int key : propagation.unsettledKeys()) {
                keyCheck.check(view, key, from, transitNanos);
            }
        }
        for (int left = evicted ? keys : Math.min(keys, inTurn); left > 0; left--) {
            keyCheck.check(view, view.nextKey, from, transitNanos);
            view.nextKey = (view.nextKey + 1) % keys;
        }
    }

    /**
     * Whether the node has taken numbers that no client's write has. That is an eviction, and an error if nothing may be
     * evicted.
     */
    private boolean countEvictions(ReplicaView view) {
        OrMap map = view.run.node.map();
        long taken = map.own().issued() - ledger.highest(map.self());
        if (taken == 0) {
            return false;
        }
        checkOrigin(view.run);
        if (!evicts) {
            throw cluster.violated("a number is a write", view.run + " took " + taken + " numbers that no client's write has");
        }
        ledger.skipTo(map.self(), map.own().issued());
        view.evictions += taken;
        return true;
    }

    /** Checks every key of every replica, and that all dead writes are still dead. */
    void checkAllKeys() {
        for (ReplicaView view : views.values()) {
            for (int key = 0; key < ledger.keys(); key++) {
                keyCheck.check(view, key);
                for (WriteRecord write : view.key(key).dead()) {
                    keyCheck.checkDead(view, write);
                }
            }
        }
    }

    /** Checks one key of one replica. */
    void checkKeyOf(ReplicaView view, int key) {
        keyCheck.check(view, key);
    }

    /** Whether any node has dropped entries for lack of memory. */
    boolean anyShed() {
        return keyCheck.anyShed();
    }

    /** Checks the guarantees that can only be checked at the end of a run. */
    void judgeAtEnd() {
        checkAllKeys();
        new DurabilityCheck(cluster, ledger, keyCheck.anyShed()).judge(views.values());
    }

    private ReplicaView view(ProcessRun run) {
        ReplicaView view = views.get(run);
        if (view == null) {
            throw new IllegalStateException(run + " was never started");
        }
        return view;
    }

    /** Keys with even numbers are never removed, and written without a ttl. */
    static boolean isKept(int key) {
        return key % 2 == 0;
    }
}

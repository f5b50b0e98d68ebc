package io.grapevine.tools.sim;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one replica has been seen to know. */
final class ReplicaView {

    final ProcessRun run;
    private final @Nullable KeyView[] keys;
    /** All writes that it ever held live. */
    final Set<WriteRecord> everLive = new LinkedHashSet<>();
    long digest;
    boolean looked;
    /** Until then nothing that it shows can expire. */
    long nextEndNanos = Long.MAX_VALUE;
    int nextKey;
    /** Evictions by this node whose dead entries the oracle has not found yet. */
    long evictions;
    /** The highest-ranking put that it has been seen to know, live or dead. */
    @Nullable WriteRecord highest;
    /** Live entries that it has dropped for lack of memory. */
    long forgotten;

    ReplicaView(ProcessRun run, int keys) {
        this.run = run;
        this.keys = new KeyView[keys];
    }

    /** Notes that the replica knows this put. */
    void onKnown(WriteRecord put) {
        if (highest == null || put.ranksAbove(highest)) {
            highest = put;
        }
    }

    KeyView key(int key) {
        KeyView view = keys[key];
        if (view == null) {
            view = new KeyView();
            keys[key] = view;
        }
        return view;
    }
}

package io.grapevine.tools.sim;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one replica has been seen to know of one key. */
final class KeyView {

    /** A write that is not dead on this replica. */
    static final class HeldWrite {
        final WriteRecord written;
        boolean live;
        /** It was live here, and its ttl has run out. */
        boolean expired;
        /** The replica has held it after a touch, so its ttl cannot run out. */
        boolean touched;
        /** A local remove hides this entry on this replica. */
        boolean hidden;
        int hops;
        /** The key's {@link #heldCount} when the replica first held it, live or expired; 0 until then. */
        int heldAs;

        HeldWrite(WriteRecord written) {
            this.written = written;
        }
    }

    /**
     * A local entry, which only this replica shows.
     *
     * @param above the shared write that it hides; null if there was none
     * @param heldCount how many writes of the key the replica had held at that time
     * @param deadCount how many writes of the key were dead at that time
     */
    record Local(long serial, long earliestEndNanos, long latestEndNanos, @Nullable WriteRecord above, int heldCount,
            int deadCount) {}

    final List<HeldWrite> open = new ArrayList<>(2);
    /** Writes that were dead on this replica. They must stay dead. */
    private @Nullable List<WriteRecord> dead;
    private int nextDead;
    int heldCount;
    int deadCount;
    int read;
    boolean everShown;
    @Nullable WriteRecord shown;
    @Nullable Local local;

    @Nullable HeldWrite held(WriteRecord written) {
        for (int i = 0; i < open.size(); i++) {
            if (open.get(i).written == written) {
                return open.get(i);
            }
        }
        return null;
    }

    @Nullable WriteRecord live() {
        for (int i = 0; i < open.size(); i++) {
            if (open.get(i).live) {
                return open.get(i).written;
            }
        }
        return null;
    }

    void onHeld(HeldWrite write) {
        if (write.heldAs == 0) {
            write.heldAs = ++heldCount;
        }
    }

    void onDead(WriteRecord written, boolean remembered) {
        deadCount++;
        if (remembered) {
            if (dead == null) {
                dead = new ArrayList<>(4);
            }
            dead.add(written);
        }
    }

    /** The dead writes that are remembered. */
    List<WriteRecord> dead() {
        return dead == null ? List.of() : dead;
    }

    /** The next dead write, in rotation; null if there is none. */
    @Nullable WriteRecord nextDead() {
        return dead == null ? null : dead.get(nextDead++ % dead.size());
    }
}

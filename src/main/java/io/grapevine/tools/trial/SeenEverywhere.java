package io.grapevine.tools.trial;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What was answered is seen at every node that is not late. */
final class SeenEverywhere extends Judge {

    private final Troubles troubles;

    SeenEverywhere(Troubles troubles) {
        super("what was answered is seen at every node that is not late");
        this.troubles = troubles;
    }

    /**
     * Judges what a client got for a key that it alone writes.
     *
     * @param expected what its last write has left; empty for nothing
     * @param canBeEvicted whether this answer is also right for a key that was evicted
     */
    void onSeen(OwnedKey key, Call call, String expected, String got, boolean canBeEvicted) {
        checked();
        if (got.equals(expected) || key.isLost()) {
            return;
        }
        key.lose();
        TestedNode writer = key.writer();
        long writtenNanos = writer == null ? call.beganNanos() : key.writtenNanos();
        if (canBeEvicted && troubles.wasFull(writtenNanos, call.endedNanos())) {
            return;
        }
        troubles.askLater(writer == null ? call.node() : writer, call.node(), writtenNanos, call.endedNanos(),
                () -> {
                    // For a strong key, a third node may have had it alone.
                    if (!troubles.canLose(key.name(), writtenNanos, writtenNanos + NothingUndone.SPREAD_NANOS)
                            && !isMarkedWithoutLeader(key, call)) {
                        fault(text(key, call, writer, shown(key, expected), shown(key, got), writtenNanos));
                    }
                });
    }

    /** A node without a leader answers a read of a strong key from its own copy, and says so with the mark. */
    private boolean isMarkedWithoutLeader(OwnedKey key, Call call) {
        return call.isMarked()
                && troubles.isStrong(key.name())
                && troubles.wasLeaderless(call.node(), call.beganNanos(), call.endedNanos());
    }

    /** All values begin with their key. */
    private static String shown(OwnedKey key, String value) {
        return Reply.shown(value.startsWith(key.name()) ? value.substring(key.name().length() + 1) : value);
    }

    private static String text(OwnedKey key, Call call, @Nullable TestedNode writer, String expected, String got, long writtenNanos) {
        String written = writer == null ? "" : String.format(Locale.ROOT, ". %s had acknowledged the last write, which was sent %.1f ms before", writer,
                (call.beganNanos() - writtenNanos) / 1e6);
        return key.name() + ": " + call.client() + " asked " + call.node() + " with " + call.command() + " and got "
                + got + (call.isMarked() ? ", marked as stale," : "") + " instead of " + expected + written;
    }
}

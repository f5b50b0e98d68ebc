package io.grapevine.cache;

import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The latest changes of a node, numbered from 1 on. Those who follow them over a network continue here after a break.
 *
 * <p>An id names a change and the log. So a client cannot continue in the log of another node, or of another run of this one, without being told. The thread that
 * writes to the map adds changes. Any thread may read them, without a lock.
 */
public final class ChangeLog {

    /** Above either limit the oldest changes are dropped. A change keeps its value in memory, so its bytes count as well. */
    static final int MAX_CHANGES = 65_536;

    static final long MAX_BYTES = SmallHeap.limit(16 << 20);
    /** Larger values are not kept, nor are collections other than documents that the map holds as trees. */
    public static final int MAX_VALUE_BYTES = 64 << 10;

    private static final Pattern ID = Pattern.compile("([0-9a-f]{16})-(0|[1-9][0-9]{0,17})");

    private final String run;
    private final AtomicReferenceArray<@Nullable Change> changes = new AtomicReferenceArray<>(MAX_CHANGES);
    private volatile long end = 1;
    private final List<Runnable> followers = new CopyOnWriteArrayList<>();
    /** The number of the oldest change. Used by the writing thread, as the next one. */
    private long first = 1;
    private long bytes;

    /** @param run a random number, by which this log differs from all others */
    ChangeLog(long run) {
        this.run = HexFormat.of().toHexDigits(run);
    }

    /** The number of the next change. */
    public long end() {
        return end;
    }

    /** The change with this number; null if it was dropped, or has not happened yet. */
    public @Nullable Change get(long number) {
        Change change = changes.get(slot(number));
        return change != null && change.number() == number ? change : null;
    }

    /** The id of a change. */
    public String id(long number) {
        return run + "-" + number;
    }

    /** The number of the change with this id; -1 if it is not one of this log. */
    public long number(String id) {
        Matcher parts = ID.matcher(id);
        long number = parts.matches() && parts.group(1).equals(run) ? Long.parseLong(parts.group(2)) : -1;
        return number < end ? number : -1;
    }

    /** Whether the text has the form of an id. */
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    // ---- for threads that hold the node's lock

    void add(Change.Kind kind, CacheEntry entry) {
        long number = end;
        Change change = new Change(number, kind, entry);
        bytes += change.weightBytes();
        while (number - first >= MAX_CHANGES || bytes > MAX_BYTES && first < number) {
            dropFirst();
        }
        changes.set(slot(number), change);
        end = number + 1;
        for (Runnable follower : followers) {
            follower.run();
        }
    }

    private void dropFirst() {
        Change dropped = changes.getAndSet(slot(first), null);
        bytes -= dropped == null ? 0 : dropped.weightBytes();
        first++;
    }

    boolean isFollowed() {
        return !followers.isEmpty();
    }

    void follow(Runnable follower) {
        followers.add(follower);
    }

    void unfollow(Runnable follower) {
        followers.remove(follower);
    }

    private static int slot(long number) {
        return (int) (number & MAX_CHANGES - 1);
    }
}

package io.grapevine.strong.state;

import io.grapevine.strong.wire.LogRecord;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last committed records, for nodes that follow outside of Raft or have fallen behind. Bounded by bytes. */
public final class RecentRecords {

    /** What a record takes beside its effects. */
    private static final int OVERHEAD_BYTES = 128;

    /** Hears how the records come and go. */
    public interface Observer {

        void onAdded(LogRecord record);

        /** The oldest record is about to give up its effects. */
        void onEvicted(long index, LogRecord record);

        /** The next record will not continue the earlier ones. */
        void onCleared();
    }

    private final TreeMap<Long, LogRecord> byIndex = new TreeMap<>();
    private final long maxBytes;
    private long bytes;
    /** All records behind this index are here. */
    private long startIndex;
    private @Nullable Observer observer;

    RecentRecords(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    public void setObserver(Observer only) {
        observer = only;
    }

    /** The newest record always stays, however long it is. */
    void add(long index, LogRecord record) {
        byIndex.put(index, record);
        bytes += OVERHEAD_BYTES + record.size();
        if (observer != null) {
            observer.onAdded(record);
        }
        while (bytes - record.size() > maxBytes) {
            Map.Entry<Long, LogRecord> oldest = byIndex.pollFirstEntry();
            bytes -= OVERHEAD_BYTES + oldest.getValue().size();
            startIndex = oldest.getKey();
            if (observer != null) {
                observer.onEvicted(startIndex, oldest.getValue());
            }
            oldest.getValue().release();
        }
    }

    /** Forgets all records, because the state has jumped to this index. */
    void restartAt(long index) {
        byIndex.values().forEach(LogRecord::release);
        byIndex.clear();
        bytes = 0;
        startIndex = index;
        if (observer != null) {
            observer.onCleared();
        }
    }

    /** The records behind an index; null if some of them are gone. */
    public @Nullable SortedMap<Long, LogRecord> after(long index) {
        return index < startIndex ? null : byIndex.tailMap(index, false);
    }
}

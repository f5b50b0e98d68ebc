package io.grapevine.strong.state;

import io.grapevine.strong.wire.LogRecord;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** All committed records between two indexes. An index without a record changed only the voters. */
public final class RecordRange {

    private final NavigableMap<Long, LogRecord> byIndex = new TreeMap<>();
    private long startIndex;
    private long endIndex;
    private long bytes;

    /** An empty range, which continues after the given index. */
    public RecordRange(long startIndex) {
        this.startIndex = startIndex;
        this.endIndex = startIndex;
    }

    /** Adds the next record, unless the range reaches that far already. It adds a copy, because the original may give up its effects. */
    public void add(long index, LogRecord record) {
        if (index > endIndex) {
            byIndex.put(index, new LogRecord(record.term(), record.bornNanos(), record.effects()));
            bytes += record.size();
            endIndex = index;
        }
    }

    /** The entries up to this index changed only the voters. */
    public void skipTo(long index) {
        endIndex = Math.max(endIndex, index);
    }

    /** Forgets the records up to an index. */
    public void dropUpTo(long index) {
        while (!byIndex.isEmpty() && byIndex.firstKey() <= index) {
            bytes -= byIndex.pollFirstEntry().getValue().size();
        }
        startIndex = Math.max(startIndex, index);
        skipTo(index);
    }

    /** Whether the range has the entry that follows an index. */
    public boolean continues(long index) {
        return startIndex <= index && index < endIndex;
    }

    public SortedMap<Long, LogRecord> after(long index) {
        return byIndex.tailMap(index, false);
    }

    public long endIndex() {
        return endIndex;
    }

    /** The size of the records' effects. */
    public long bytes() {
        return bytes;
    }
}

package io.grapevine.strong.raft;

import io.grapevine.strong.state.RecordRange;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Voter;
import io.microraft.model.log.LogEntry;
import java.util.HashMap;
import java.util.Map;

/** Collects the committed records after an index from the items of a log segment. Reading has to begin before any of them was written. */
public final class StoredRaftRecords {

    private final RecordRange committed;
    private final long baseNanos;
    /** An entry replaces one that was truncated at its index. */
    private final Map<Long, LogEntry> uncommitted = new HashMap<>();

    public StoredRaftRecords(long afterIndex, long baseNanos) {
        this.committed = new RecordRange(afterIndex);
        this.baseNanos = baseNanos;
    }

    /** Reads any item but the header. Returns false if a committed record is missing, so that no later one may follow. */
    public boolean read(LogItem item, Input in) {
        switch (item) {
            case HEADER -> throw new IllegalArgumentException("a segment has a second header");
            case VOTERS -> in.list(Voter::read);
            case JOINED -> Voter.read(in);
            case TERM -> {
                in.i32();
                if (in.flag()) {
                    Voter.read(in);
                }
            }
            case TRUNCATED -> in.i64();
            case COMPACTED -> RaftCodec.readSnapshot(in);
            case LEFT, CLOSED -> uncommitted.clear();
            case ENTRY -> add(RaftCodec.readEntry(in, baseNanos));
            case COMMITTED -> {
                return commit(in.i64());
            }
            case FED -> {
                long index = in.i64();
                if (in.flag()) {
                    committed.add(index, LogRecord.read(in, baseNanos));
                }
                committed.skipTo(index);
            }
        }
        return true;
    }

    private void add(LogEntry entry) {
        if (entry.getIndex() > committed.endIndex()) {
            uncommitted.put(entry.getIndex(), entry);
        }
    }

    private boolean commit(long lastIndex) {
        for (long index = committed.endIndex() + 1; index <= lastIndex; index++) {
            LogEntry entry = uncommitted.remove(index);
            if (entry == null) {
                return false;
            }
            if (entry.getOperation() instanceof LogRecord record) {
                if (record.effects() == null) {
                    return false;
                }
                committed.add(index, record);
            }
            committed.skipTo(index);
        }
        return true;
    }

    public RecordRange committed() {
        return committed;
    }
}

package io.grapevine.tools.transfer;

import io.grapevine.types.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns a stream into commands. Its methods are called in the order in which they are declared.
 *
 * <p>An entry stays pending after it was deleted or trimmed, but {@code XCLAIM} ignores IDs that the stream lacks. Such an entry is therefore added as a
 * placeholder, claimed, and deleted again.
 */
final class StreamParts {

    /** More than a node can hold in one stream. */
    private static final int MAX_PENDING = 1_500_000;

    private final ValuePart.Sink sink;
    private final NavigableSet<StreamId> pending = new TreeSet<>();
    /** The placeholders after the first real entry. Earlier ones are trimmed, which does not count as a deletion for the lag of groups. */
    private final List<StreamId> placeholders = new ArrayList<>();
    private long entryCount;
    private boolean needsTrim;
    private byte[] group = {};
    private @Nullable ValuePart counters;

    StreamParts(ValuePart.Sink sink) {
        this.sink = sink;
    }

    void expectPending(StreamId id) throws KeyRefusal {
        if (pending.add(id) && pending.size() > MAX_PENDING) {
            throw new KeyRefusal("it has more than " + Words.count(MAX_PENDING, "pending message"));
        }
    }

    void onEntry(StreamId id, List<byte[]> content) throws IOException, KeyRefusal {
        pending.remove(id);
        addPlaceholdersUpTo(id);
        List<Object> arguments = new ArrayList<>(List.of(id));
        arguments.addAll(content);
        sink.accept(ValuePart.of("XADD", arguments.toArray()));
        entryCount++;
    }

    /** @param addedCount 0 if the server does not report it */
    void onCounters(StreamId last, StreamId lastRemoved, long addedCount) throws IOException, KeyRefusal {
        addPlaceholdersUpTo(last);
        if (entryCount == 0 && !needsTrim) {
            // Only an entry creates a stream on all servers.
            addPlaceholder(new StreamId(0, 1));
        }
        counters = ValuePart.of("XSETID", last).withIncidental("ENTRIESADDED", Math.max(addedCount, entryCount), "MAXDELETEDID", lastRemoved);
    }

    /** @param readCount null if it is unknown */
    void onGroup(byte[] name, StreamId lastDelivered, @Nullable Long readCount) throws IOException, KeyRefusal {
        group = name;
        ValuePart create = ValuePart.of("XGROUP CREATE", name, lastDelivered);
        sink.accept(readCount == null ? create : create.withIncidental("ENTRIESREAD", readCount));
    }

    void onConsumer(byte[] name) throws IOException, KeyRefusal {
        // The empty name stands for the entries that no consumer has.
        if (name.length > 0) {
            sink.accept(ValuePart.of("XGROUP CREATECONSUMER", group, name));
        }
    }

    void onPending(StreamId id, byte[] consumer, long idleMillis, long deliveryCount) throws IOException, KeyRefusal {
        sink.accept(ValuePart.of("XCLAIM", group, consumer, 0, id, "RETRYCOUNT", deliveryCount, "FORCE", "JUSTID").withIncidental("IDLE", Math.max(0, idleMillis)));
    }

    void finish() throws IOException, KeyRefusal {
        for (StreamId id : placeholders) {
            sink.accept(ValuePart.of("XDEL", id));
        }
        if (needsTrim) {
            sink.accept(ValuePart.of("XTRIM", "MAXLEN", entryCount));
        }
        if (counters != null) {
            sink.accept(counters);
        }
    }

    private void addPlaceholdersUpTo(StreamId id) throws IOException, KeyRefusal {
        while (!pending.isEmpty() && pending.first().compareTo(id) <= 0) {
            addPlaceholder(Objects.requireNonNull(pending.pollFirst()));
        }
    }

    private void addPlaceholder(StreamId id) throws IOException, KeyRefusal {
        sink.accept(ValuePart.of("XADD", id, "", ""));
        if (entryCount == 0) {
            needsTrim = true;
        } else {
            placeholders.add(id);
        }
    }
}

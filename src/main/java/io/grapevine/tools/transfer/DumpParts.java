package io.grapevine.tools.transfer;

import io.grapevine.redis.rdb.RdbDecoder;
import io.grapevine.redis.rdb.RdbVisitor;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.WorkingMemory;
import io.grapevine.types.StreamId;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a payload of {@code DUMP} into {@link ValuePart}s, without building the value in memory. */
final class DumpParts implements RdbVisitor {

    /** The most heap that one value may take while it is built, here or by {@code RESTORE} on a node. It is enough for about 100,000 elements. */
    static final long MAX_BUILD_BYTES = 16 << 20;
    static final int MAX_RESTORED_BYTES = 4 << 20;
    /** LZF expands by a factor of 88 at most, so a dump of this size is always within the limit. */
    private static final int SURELY_SMALL_BYTES = 2_048;

    @FunctionalInterface
    private interface Step {

        void run() throws IOException, KeyRefusal;
    }

    /** Carries a checked exception of the sink through the decoder. */
    private static final class SinkFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SinkFailure(Exception cause) {
            super(cause.getMessage(), cause, false, false);
        }
    }

    private final ValuePart.Sink sink;
    private final StreamParts stream;

    private DumpParts(ValuePart.Sink sink) {
        this.sink = sink;
        this.stream = new StreamParts(sink);
    }

    /** Whether a node should get the value in one {@code RESTORE}. A larger one would stall the node or exhaust its heap. */
    static boolean isRestorable(byte[] dump) {
        if (dump.length <= SURELY_SMALL_BYTES || dump.length > MAX_RESTORED_BYTES) {
            return dump.length <= SURELY_SMALL_BYTES;
        }
        try {
            RdbDecoder.decode(dump, new WorkingMemory(MAX_BUILD_BYTES), new RdbVisitor() {});
            return true;
        } catch (CommandException e) {
            return false;
        }
    }

    static void read(byte[] dump, ValuePart.Sink sink) throws IOException, KeyRefusal {
        DumpParts parts = new DumpParts(sink);
        if (RdbDecoder.isStream(dump)) {
            // The pending IDs are needed first, and a dump has them last.
            decode(dump, new RdbVisitor() {
                @Override
                public void onPending(StreamId id, byte[] consumer, long deliveredMillis, int deliveryCount) {
                    run(() -> parts.stream.expectPending(id));
                }
            });
        }
        decode(dump, parts);
        parts.stream.finish();
    }

    private static void decode(byte[] dump, RdbVisitor visitor) throws IOException, KeyRefusal {
        try {
            RdbDecoder.decode(dump, new WorkingMemory(Long.MAX_VALUE), visitor);
        } catch (CommandException e) {
            throw new KeyRefusal("its value is damaged, or has more than 64 MiB: " + e.line());
        } catch (SinkFailure e) {
            if (e.getCause() instanceof IOException lost) {
                throw lost;
            }
            throw new KeyRefusal(String.valueOf(e.getMessage()));
        }
    }

    private static void run(Step step) {
        try {
            step.run();
        } catch (IOException | KeyRefusal e) {
            throw new SinkFailure(e);
        }
    }

    private void add(String command, Object... arguments) {
        run(() -> sink.accept(ValuePart.of(command, arguments)));
    }

    @Override
    public void onString(byte[] text) {
        add("SET", (Object) text);
    }

    @Override
    public void onListElement(byte[] element) {
        add("RPUSH", (Object) element);
    }

    @Override
    public void onSetMember(byte[] member) {
        add("SADD", (Object) member);
    }

    @Override
    public void onScoredMember(byte[] member, double score) {
        add("ZADD", PlainReader.score(score), member);
    }

    @Override
    public void onHashField(byte[] name, byte[] text, long deadlineMillis) {
        add("HSET", name, text);
        if (deadlineMillis != NO_DEADLINE) {
            add("HPEXPIREAT", deadlineMillis, "FIELDS", 1, name);
        }
    }

    @Override
    public void onStreamEntry(StreamId id, List<byte[]> content) {
        run(() -> stream.onEntry(id, content));
    }

    @Override
    public void onStreamCounters(StreamId last, StreamId lastRemoved, long addedCount) {
        run(() -> stream.onCounters(last, lastRemoved, addedCount));
    }

    @Override
    public void onGroup(byte[] name, StreamId lastDelivered, @Nullable Long readCount) {
        run(() -> stream.onGroup(name, lastDelivered, readCount));
    }

    @Override
    public void onConsumer(byte[] name, long seenMillis, long activeMillis) {
        run(() -> stream.onConsumer(name));
    }

    @Override
    public void onPending(StreamId id, byte[] consumer, long deliveredMillis, int deliveryCount) {
        run(() -> stream.onPending(id, consumer, System.currentTimeMillis() - deliveredMillis, deliveryCount));
    }
}

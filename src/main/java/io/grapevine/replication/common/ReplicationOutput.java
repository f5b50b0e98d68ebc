package io.grapevine.replication.common;

import io.grapevine.base.Address;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The messages, stream instructions and events of replication, until the node polls them. */
public final class ReplicationOutput {

    /** The most queued messages. One input causes far fewer; more come only from a flood of requests, and are dropped. */
    static final int MAX_MESSAGES = 16_384;

    private final LongSupplier streamNumbers;
    private final ReplicationCounters counters;
    private final ArrayDeque<AddressedMessage<ReplicationMessage>> messages = new ArrayDeque<>();
    private final ArrayDeque<StreamOutput> streams = new ArrayDeque<>();
    private final ArrayDeque<ReplicationEvent> events = new ArrayDeque<>();

    public ReplicationOutput(LongSupplier streamNumbers, ReplicationCounters counters) {
        this.streamNumbers = streamNumbers;
        this.counters = counters;
    }

    public void send(Address to, ReplicationMessage message) {
        if (messages.size() >= MAX_MESSAGES) {
            counters.messagesDropped++;
            return;
        }
        messages.add(new AddressedMessage<>(to, message));
    }

    public long open(Address to) {
        long stream = streamNumbers.getAsLong();
        streams.add(new StreamOutput.Open(stream, to));
        return stream;
    }

    public void send(long stream, ReplicationMessage message) {
        streams.add(new StreamOutput.Send(stream, message));
    }

    public void close(long stream) {
        streams.add(new StreamOutput.Close(stream));
    }

    public void report(ReplicationEvent.Kind kind, String text) {
        if (events.size() < MAX_MESSAGES) {
            events.add(new ReplicationEvent(kind, text));
        }
    }

    public @Nullable AddressedMessage<ReplicationMessage> pollMessage() {
        return messages.poll();
    }

    public @Nullable StreamOutput pollStream() {
        return streams.poll();
    }

    public @Nullable ReplicationEvent pollEvent() {
        return events.poll();
    }
}

package io.grapevine.strong.wire;

import io.grapevine.protocol.MemberRecord;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Connects a {@code StrongService} to other nodes and to a timer. The service calls it under the node's lock, so no method may block or call back. The transport also
 * sends the overdue {@link Heartbeats}.
 */
public interface StrongTransport {

    /** Sends the parts of a message one way. Messages in one lane to one member arrive in order, but some are lost when a connection breaks. */
    void send(MemberRecord to, Lane lane, List<ByteBuffer> message);

    /** How many bytes were sent to a member in a lane and have not left this node yet. It need not count those of {@link Lane#CONTROL}. */
    long backlogBytes(MemberRecord to, Lane lane);

    /** Asks for a call of {@code StrongService.run} soon, after the work that is waiting on the same thread. */
    void wake();
}

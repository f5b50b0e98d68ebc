package io.grapevine.strong.wire;

import io.grapevine.protocol.MemberRecord;
import java.nio.ByteBuffer;

/** Connects a {@code StrongService} to other nodes and to a timer. The service calls it under the node's lock, so no method may block or call back. */
public interface StrongTransport {

    /** Sends a message one way. Messages to one member arrive in order, but some are lost when a connection breaks. */
    void send(MemberRecord to, ByteBuffer message);

    /** How many bytes were sent to a member and have not left this node yet. */
    long backlogBytes(MemberRecord to);

    /** Asks for a call of {@code StrongService.run} soon, after the work that is waiting on the same thread. */
    void wake();
}

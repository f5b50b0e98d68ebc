package io.grapevine.replication.common;

import io.grapevine.base.Address;
import io.grapevine.protocol.ReplicationMessage;

/** An instruction for a TCP connection. They have to be carried out in order. */
public sealed interface StreamOutput {

    public long stream();

    /** Open a connection. */
    public record Open(long stream, Address to) implements StreamOutput {}

    /** Send one frame with this message. */
    public record Send(long stream, ReplicationMessage message) implements StreamOutput {}

    /** Close the connection once all frames are sent. */
    public record Close(long stream) implements StreamOutput {}
}

package io.grapevine.node;

import io.grapevine.base.Address;
import java.util.function.Supplier;

/** Creates a node's outputs for tests that have no node. */
public final class Outputs {

    private Outputs() {}

    public static Datagram datagram(Address to, byte[] bytes) {
        return new Datagram(to, bytes);
    }

    public static StreamCommand.Send send(long stream, byte[] body) {
        return new StreamCommand.Send(stream, body);
    }

    public static StreamCommand.Send sendLong(long stream, int expectedBytes, Supplier<byte[]> encoder) {
        return new StreamCommand.Send(stream, expectedBytes, encoder);
    }
}

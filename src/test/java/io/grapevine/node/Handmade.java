package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MembershipMessage.Updates;
import java.util.List;

/** Makes by hand what otherwise only a node creates. */
public final class Handmade {

    private Handmade() {}

    /** Makes a node accept the messages of an invented sender, which does not become a member by that. */
    public static void introduce(Node node, Now now, EnvelopeCodec codec, Origin sender) {
        Envelope envelope = new Envelope(sender, 0, List.of(new Updates(List.of(node.members().self()))));
        node.onDatagram(now, new Address("10.9.9.9", 9), codec.encode(envelope));
    }

    public static Datagram datagram(Address to, byte[] bytes) {
        return new Datagram(to, bytes);
    }

    public static StreamCommand send(long stream, byte[] body) {
        return new StreamCommand.Send(stream, body);
    }
}

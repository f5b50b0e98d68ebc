package io.grapevine.membership;

import static io.grapevine.membership.Network.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MembershipMessage;
import io.grapevine.protocol.MembershipMessage.Ack;
import io.grapevine.protocol.MembershipMessage.Nack;
import io.grapevine.protocol.MembershipMessage.Ping;
import io.grapevine.protocol.MembershipMessage.PingReq;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The steps of {@link AddressCheck}, with a peer whose messages the test writes. */
final class AddressCheckTest {

    private static final Address PEER = Network.address(1);

    private final Network network = new Network(1);
    private final Host host = network.start("node", Network.address(0));
    private final Membership membership = host.membership;
    private final MemberRecord peer = network.start("peer", Network.address(2)).membership.self();
    private int sequence;

    @BeforeEach
    void askThePeer() {
        membership.requireAddressCheck();
        receive(new Ack(0));
        for (var sent = membership.pollOutgoing(); sent != null; sent = membership.pollOutgoing()) {
            if (sent.message() instanceof PingReq request) {
                assertThat(sent.to()).isEqualTo(PEER);
                assertThat(request.address()).isEqualTo(host.address);
                sequence = request.sequence();
            }
        }
        assertThat(membership.awaitsAddressCheck()).isTrue();
    }

    private void receive(MembershipMessage message) {
        membership.onMessage(network.now(host), PEER, peer.origin(), 0, message);
    }

    @Test
    void theAddressIsUnreachableFromTheThirdNackUntilTheFirstProbe() {
        for (int i = 0; i < AddressCheck.NACKS_UNTIL_UNREACHABLE; i++) {
            assertThat(membership.isUnreachable()).isFalse();
            receive(new Nack(sequence - 1));
            receive(new Nack(sequence));
        }
        receive(new Ping(1, null));
        assertThat(membership.isUnreachable()).as("a ping for any node goes to a seed or to the source of a datagram").isTrue();
        network.act(host, () -> receive(new Ping(2, host.origin)));
        assertThat(membership.isUnreachable()).isFalse();
        assertThat(host.reported(MembershipEvent.AddressReached.class)).isTrue();
    }

    @Test
    void aPeerThatFallsSilentProvesNothingAndIsNotAwaited() {
        network.act(host, () -> {});
        network.run(5 * SECONDS);
        assertThat(membership.awaitsAddressCheck()).isFalse();
        assertThat(membership.isUnreachable()).isFalse();
    }
}

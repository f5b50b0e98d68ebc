package io.grapevine.replication.eviction;

import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.Side;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class EvictionOwnersTest {

    private static EvictionOwners of(int self, int... others) {
        Side side = new Side(self);
        side.meet(NOW, others);
        side.owners.update(side.origin, true, side.peerTable.all());
        return side.owners;
    }

    @Test
    void allNodesAgreeOnOwnersWithEqualShares() {
        EvictionOwners one = of(1, 2, 3, 4);
        EvictionOwners four = of(4, 3, 1, 2);
        TreeMap<Origin, Integer> shares = new TreeMap<>();
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 8_000; i++) {
            long keyHash = random.nextLong();
            Origin owner = one.ownerOf(keyHash);
            assertThat(four.ownerOf(keyHash)).isEqualTo(owner);
            shares.merge(owner, 1, Integer::sum);
        }
        assertThat(shares).hasSize(4).allSatisfy((origin, share) -> assertThat(share).isBetween(1_800, 2_200));
    }

    @Test
    void aMemberThatIsNotReadyOwnsNoKeysAndOnlyItsKeysMove() {
        Side side = new Side(1);
        side.meet(NOW, 2, 3);
        EvictionOwners before = of(1, 2, 3);
        side.peerState(3).onGossip(new Gossip(1, 1, 1, false, false, false, 1, 0, 0));
        side.owners.update(side.origin, true, side.peerTable.all());
        SplittableRandom random = new SplittableRandom(2);
        for (int i = 0; i < 1_000; i++) {
            long keyHash = random.nextLong();
            Origin was = before.ownerOf(keyHash);
            Origin is = side.owners.ownerOf(keyHash);
            assertThat(is).isNotEqualTo(Side.origin(3));
            if (!was.equals(Side.origin(3))) {
                assertThat(is).isEqualTo(was);
            }
        }
    }

    @Test
    void ifNoMemberIsReadyAllOwnKeysAndAgree() {
        Side side = new Side(1);
        side.meet(NOW, 2, 3);
        for (int other = 2; other <= 3; other++) {
            side.peerState(other).onGossip(new Gossip(1, 1, 1, false, false, false, 1, 0, 0));
        }
        side.owners.update(side.origin, false, side.peerTable.all());
        assertThat(side.owners.count()).isEqualTo(3);
        assertThat(side.owners.haveSelf()).isTrue();
        EvictionOwners whereAllAreReady = of(1, 2, 3);
        for (long keyHash = 0; keyHash < 100; keyHash++) {
            assertThat(side.owners.ownerOf(keyHash)).isEqualTo(whereAllAreReady.ownerOf(keyHash));
        }
    }

    @Test
    void anUnreadyNodeAmongReadyOnesOwnsNoKeys() {
        Side side = new Side(1);
        side.meet(NOW, 2, 3);
        side.owners.update(side.origin, false, side.peerTable.all());
        assertThat(side.owners.haveSelf()).isFalse();
        assertThat(side.owners.count()).isEqualTo(2);
    }
}

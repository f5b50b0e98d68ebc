package io.grapevine.tools.sim;

import io.grapevine.base.ClusterKey;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.Rejection;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Corrupts datagrams, and forges datagrams of other clusters and of nodes with another secret. */
final class CorruptDatagrams {

    private static final int MAX_FLIPPED_BITS = 4;

    private RareFaults mishaps;
    private final SplittableRandom random;
    private final EnvelopeCodec ours = new EnvelopeCodec(SimulatedHosts.SECRET, new ClusterKey(SimulatedHosts.SECRET));
    private final List<EnvelopeCodec> strangers = List.of(new EnvelopeCodec("another", new ClusterKey(SimulatedHosts.SECRET)),
            new EnvelopeCodec(SimulatedHosts.SECRET, new ClusterKey("another")), new EnvelopeCodec("another", new ClusterKey("another")));

    CorruptDatagrams(RareFaults mishaps, SplittableRandom random) {
        this.mishaps = mishaps;
        this.random = random;
    }

    /** Stops corrupting and forging. */
    void stop() {
        mishaps = RareFaults.NONE;
    }

    /** Returns the datagram with a few bits flipped, or the given array itself if it is not to be corrupted. */
    byte[] flipped(byte[] bytes) {
        if (mishaps.corruption() == 0 || random.nextDouble() >= mishaps.corruption()) {
            return bytes;
        }
        byte[] flipped = bytes.clone();
        // Flip bits in ascending order, so that no bit is flipped twice.
        int bit = random.nextInt(8 * bytes.length);
        for (int i = random.nextInt(MAX_FLIPPED_BITS); i >= 0 && bit < 8 * bytes.length; i--) {
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            bit += 1 + random.nextInt(64);
        }
        return flipped;
    }

    /** Returns the same message as another cluster, or a node with another secret, would send it; null for most datagrams. */
    byte @Nullable [] forged(byte[] bytes) {
        if (mishaps.strangers() == 0 || random.nextDouble() >= mishaps.strangers() || Rejection.isOne(bytes)) {
            return null;
        }
        try {
            return strangers.get(random.nextInt(strangers.size())).encode(ours.decode(bytes));
        } catch (MalformedDatagramException e) {
            throw new IllegalStateException("a node sent a malformed datagram", e);
        }
    }
}

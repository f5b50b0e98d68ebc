package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.KeyedHash;
import io.grapevine.base.Keyring;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.store.block.EntryBlock;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class FrameCodecTest {

    private static final Keyring RING = Keyring.of("secret");
    private static final int LONG_BYTES = 1 << 20;

    private final OrMap map = new OrMap(new Origin(1, 1), KeyedHash.derive(RING.salt(), "digest"), new SplittableRandom(1));
    private final FrameCodec frames = new FrameCodec("cluster", RING, map);

    private long number;

    private byte[] frame(int valueBytes, boolean compressed) {
        byte[] block = EntryBlock.pack(new byte[] {'k'}, new byte[0], new byte[valueBytes]);
        VersionedEntry version = new VersionedEntry(new Dot(map.self(), 1), 5, VersionedEntry.FOREVER, block);
        return frames.encode(new Envelope(map.self(), 5, List.of(new StreamEntries(List.of(version)))), ++number, compressed);
    }

    /** The node would else decompress it while everybody waits for it. */
    @Test
    void aFrameIsLongIfItIsSoWhenDecompressed() {
        byte[] body = frame(LONG_BYTES, true);
        assertThat(body.length).isLessThan(LONG_BYTES / 100);
        assertThat(FrameCodec.isLong(body)).isTrue();
        assertThat(frames.decode(new Now(0, 0), body, dot -> null).envelope()).isNotNull();
        assertThat(FrameCodec.isLong(frame(LONG_BYTES, false))).isTrue();
        assertThat(FrameCodec.isLong(frame(10_000, true))).isFalse();
        assertThat(FrameCodec.isLong(frame(10_000, false))).isFalse();
    }
}

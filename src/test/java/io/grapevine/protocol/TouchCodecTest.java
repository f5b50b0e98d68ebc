package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.BytePatch;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Patch;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.store.block.EntryBlock;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes of touches, and of entries that were touched. */
final class TouchCodecTest {

    private static final long HOUR = 3_600_000_000_000L;
    private static final long TIME = 5L << 16 | 0x1234;

    @Test
    void encodesTouchesAndTouchedEntriesAsEver() throws MalformedDatagramException {
        Dot dot = new Dot(new Origin(1, 2), 300);
        Dot old = new Dot(new Origin(1, 2), 299);
        VersionedEntry version = VersionedEntry.of(dot, 5L << 16, TIME, HOUR, EntryBlock.pack(Samples.utf8("k"), new byte[0], Samples.utf8("v")));
        Delta delta = new Delta(7, 1, List.of(new Touch(dot, TIME, HOUR, 10_004, 0x1020_3040, 0), new Write(version, List.of(), 0),
                new Patch(dot, 5L << 16, TIME, HOUR, old, 1_000, 77, new BytePatch(new byte[] {1, 2}), false, List.of(), 0)));
        Envelope envelope = new Envelope(EnvelopeHeader.PLAIN, new Origin(3, 4), 6L << 16, List.of(delta));
        byte[] bytes = Samples.codec().encode(envelope);
        assertThat(GoldenTest.lines(bytes)).isEqualTo("""
                4702dd56de41000000000000000300000000000000040000000000060000
                100000000701050100000000000000010000000000000002ac02000000000005
                123481c0e285e368944e10203040000103ac02000000000005000081c0e285e3
                68858080800100000000000512340001006b7600000403ac0200000000000500
                0081c0e285e36803ab02e8878080010000000000051234000000000000004d02
                0102000000
                d5cddb244a477eaa
                """);
        Envelopes.assertSame(Samples.codec().decode(bytes), envelope);
    }
}

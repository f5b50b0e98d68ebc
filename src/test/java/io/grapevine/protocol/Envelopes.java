package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.LongRangeSet;
import io.grapevine.crdt.VersionedEntry;
import java.util.Arrays;

/** Helpers for tests of envelopes. */
final class Envelopes {

    /** The bytes after the messages, in the newest version. */
    static final int TRAILER = EnvelopeCodec.trailerBytes(EnvelopeHeader.NEWEST);
    /** Where the messages start, in the newest version. */
    static final int BODY = WireSizes.ENVELOPE_BYTES - TRAILER;

    private Envelopes() {}

    static void assertSame(Envelope actual, Envelope expected) {
        assertThat(actual)
                .usingRecursiveComparison()
                .withEqualsForType(Envelopes::same, VersionedEntry.class)
                .withEqualsForType(LongRangeSet::equals, LongRangeSet.class)
                .isEqualTo(expected);
    }

    private static boolean same(VersionedEntry one, VersionedEntry other) {
        return one.dot().equals(other.dot())
                && one.timestamp() == other.timestamp()
                && one.leftNanos() == other.leftNanos()
                && Arrays.equals(one.block(), other.block());
    }

    /** As {@link PlainEnvelope#sealed}. */
    static byte[] sealed(byte[] opened) {
        return PlainEnvelope.sealed(Samples.CODEC, opened);
    }

    /** As {@link PlainEnvelope#of}, for a valid envelope. */
    static byte[] opened(byte[] envelope) {
        try {
            return PlainEnvelope.of(Samples.CODEC, envelope);
        } catch (MalformedDatagramException e) {
            throw new AssertionError(e);
        }
    }

    /** The envelope as bytes in plain text. */
    static byte[] encoded(Envelope envelope) {
        return opened(Samples.CODEC.encode(envelope));
    }
}

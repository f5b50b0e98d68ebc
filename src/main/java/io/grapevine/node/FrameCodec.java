package io.grapevine.node;

import io.grapevine.base.Keyring;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.NodeMessage;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes long frames, while the node goes on with all else: a value of a million elements takes a second. For one thread at a time, which need not
 * be that of the node.
 */
public final class FrameCodec {

    /** To encode or decode a frame of so many bytes takes some milliseconds. */
    private static final int LONG_BYTES = 256 << 10;
    /** Shorter frames are not worth the work of compressing them. */
    private static final int COMPRESSED_BYTES = 1 << 10;

    /** Finds entries as {@code Replication.recentEntry}. Unlike this class, it needs the node's lock. */
    @FunctionalInterface
    public interface RecentEntries {
        @Nullable Entry find(Dot dot);
    }

    private final EnvelopeCodec codec;
    private final OrMap map;

    /** The parameters are those of the node's {@link EnvelopeCodec}. */
    FrameCodec(String cluster, Keyring ring, OrMap map) {
        codec = new EnvelopeCodec(cluster, ring);
        this.map = map;
    }

    /** Whether it takes so long to decode a frame that the node should not wait for it. It may be short, and long only when decompressed. */
    public static boolean isLong(byte[] body) {
        return body.length >= LONG_BYTES || EnvelopeCodec.isMarkedLong(body);
    }

    /** The same for a frame whose array may be longer. */
    public static boolean isLong(Frame frame) {
        return frame.length() >= LONG_BYTES || EnvelopeCodec.isMarkedLong(frame.array());
    }

    /** Whether the frame of a message may have {@link #LONG_BYTES}. */
    static boolean isLong(NodeMessage message) {
        return bytes(message) >= LONG_BYTES;
    }

    /** Whether the frame of a message should be compressed if it crosses a long link. */
    static boolean isCompressible(NodeMessage message) {
        return bytes(message) >= COMPRESSED_BYTES;
    }

    /** About the length of the frame of a message, if it is long. */
    static long bytes(NodeMessage message) {
        long bytes = 0;
        for (VersionedEntry version : versions(message)) {
            bytes += version.wholeBytes();
        }
        for (Edit edit : edits(message)) {
            bytes += edit.difference().changes().length;
        }
        return bytes;
    }

    /** @param number from {@link EnvelopeCodec#nextNumber} of the node's own codec */
    byte[] encode(Envelope envelope, long number, boolean compressed) {
        if (!compressed) {
            return codec.encode(envelope, number);
        }
        boolean isLong = envelope.messages().stream().anyMatch(FrameCodec::isLong);
        return codec.encodeCompressed(envelope, isLong ? EnvelopeCodec.markedLong(number) : number);
    }

    /** Returns what {@link Node#onFrame(Now, long, Frame)} takes. Leaves it to that method to refuse a damaged frame. */
    public Frame decode(Now now, byte[] body, RecentEntries entries) {
        return decode(now, Frame.of(body), entries);
    }

    /** The same, and takes the bytes out of the frame. Each step frees its input, so a value is on the heap twice. */
    public Frame decode(Now now, Frame frame, RecentEntries entries) {
        try {
            Envelope envelope = codec.decodeFrame(frame::body, map.hlc().last(), frame::release);
            for (NodeMessage message : envelope.messages()) {
                for (VersionedEntry version : versions(message)) {
                    map.typed().readAhead(now, version);
                }
                for (Edit edit : edits(message)) {
                    Entry old = entries.find(edit.old());
                    if (old != null) {
                        edit.difference().applyAhead(old);
                    }
                }
            }
            return Frame.of(envelope);
        } catch (MalformedDatagramException e) {
            return frame;
        }
    }

    private static List<VersionedEntry> versions(NodeMessage message) {
        return message instanceof StreamEntries entries ? entries.versions() : message instanceof PullAnswer answer ? answer.live() : List.of();
    }

    private static List<Edit> edits(NodeMessage message) {
        return message instanceof PullAnswer answer ? answer.edits() : List.of();
    }
}

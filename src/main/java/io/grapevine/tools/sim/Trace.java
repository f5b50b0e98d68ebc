package io.grapevine.tools.sim;

import io.grapevine.base.ClusterKey;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MalformedDatagramException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Records what happens in a run: a hash of everything, and the last 60 events as text. */
final class Trace {

    private static final int KEPT = 60;
    private static final int MAX_LINE = 400;

    private static final class Happening {
        final long atNanos;
        final String what;
        final @Nullable ProcessRun from;
        final @Nullable ProcessRun to;
        final byte @Nullable [] bytes;

        Happening(long atNanos, String what, @Nullable ProcessRun from, @Nullable ProcessRun to, byte @Nullable [] bytes) {
            this.atNanos = atNanos;
            this.what = what;
            this.from = from;
            this.to = to;
            this.bytes = bytes;
        }
    }

    private final ArrayDeque<Happening> last = new ArrayDeque<>();
    private final CRC32C crc = new CRC32C();
    private long hash = 0x9E3779B97F4A7C15L;

    void arrival(long atNanos, ProcessRun from, ProcessRun to, byte[] bytes) {
        crc.reset();
        crc.update(bytes, 0, bytes.length);
        mix(atNanos, from.number, to.number, crc.getValue());
        keep(new Happening(atNanos, "", from, to, bytes));
    }

    /** Records an event that is not an arrival, such as a fault. */
    void fault(long atNanos, String what) {
        mix(atNanos, 0, what.length(), what.hashCode());
        keep(new Happening(atNanos, what, null, null, null));
    }

    private void mix(long atNanos, long one, long two, long three) {
        hash = step(step(step(step(hash, atNanos), one), two), three);
    }

    /** Mixes the next number into the hash, with the finalizer of SplitMix64. */
    private static long step(long hash, long next) {
        long mixed = (hash ^ next) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }

    private void keep(Happening happening) {
        if (last.size() == KEPT) {
            last.remove();
        }
        last.add(happening);
    }

    /** A hash that is equal for two runs in which the same bytes arrived at the same times at the same processes. */
    long hash() {
        return hash;
    }

    /** The last events, one per line, with the decoded messages. */
    List<String> lastEvents() {
        EnvelopeCodec codec = new EnvelopeCodec(SimulatedHosts.SECRET, new ClusterKey(SimulatedHosts.SECRET));
        List<String> lines = new ArrayList<>();
        for (Happening happening : last) {
            String time = happening.atNanos / 1_000 + " us ";
            String line = happening.bytes == null
                    ? time + happening.what
                    : time + happening.from + " -> " + happening.to + " " + words(codec, happening.bytes);
            lines.add(line.length() > MAX_LINE ? line.substring(0, MAX_LINE) + "…" : line);
        }
        return lines;
    }

    private static String words(EnvelopeCodec codec, byte[] bytes) {
        try {
            return codec.decode(bytes).messages().toString();
        } catch (MalformedDatagramException e) {
            return bytes.length + " bytes that cannot be decoded: " + e.getMessage();
        }
    }
}

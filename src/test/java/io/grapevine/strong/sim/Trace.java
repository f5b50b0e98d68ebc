package io.grapevine.strong.sim;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** What happened in a run: lines for a reader, and a hash of all bytes that were delivered. Lines are only formatted when somebody reads them. */
final class Trace {

    private static final int MAX_LINE_LENGTH = 260;

    /** @param isDetail whether the line is left out of the summary */
    private record Line(long nanos, boolean isDetail, String source, Supplier<String> text) {}

    private final LongSupplier clock;
    private final List<Line> lines = new ArrayList<>();
    private final CRC32C checksum = new CRC32C();
    private long hash;

    Trace(LongSupplier clock) {
        this.clock = clock;
    }

    /** Records a fault, or a line of a node's log. */
    void event(String source, Supplier<String> text) {
        lines.add(new Line(clock.getAsLong(), false, source, text));
    }

    /** Records something frequent, such as a reply. */
    void detail(String source, Supplier<String> text) {
        lines.add(new Line(clock.getAsLong(), true, source, text));
    }

    void onDelivered(ByteBuffer bytes) {
        checksum.reset();
        checksum.update(bytes.duplicate());
        hash = (hash * 31 + clock.getAsLong()) * 0x9E3779B97F4A7C15L + checksum.getValue();
    }

    /** Equal for two runs in which the same bytes were delivered at the same times. */
    long hash() {
        return hash;
    }

    List<String> format(boolean withDetails) {
        return lines.stream().filter(line -> withDetails || !line.isDetail).map(Trace::format).toList();
    }

    /** The lines of one source. */
    List<String> linesOf(String source) {
        return lines.stream().filter(line -> line.source.equals(source))
                .map(line -> String.format(Locale.ROOT, "%7.1f %s", line.nanos / 1e9, line.text.get())).toList();
    }

    private static String format(Line line) {
        String text = seconds(line.nanos) + " " + line.source + ": " + line.text.get();
        return text.length() <= MAX_LINE_LENGTH ? text : text.substring(0, MAX_LINE_LENGTH) + "...";
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.6f", nanos / 1e9);
    }
}

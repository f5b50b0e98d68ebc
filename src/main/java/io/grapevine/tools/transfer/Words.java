package io.grapevine.tools.transfer;

import java.util.Locale;

/** Numbers as people read them. */
final class Words {

    private Words() {}

    static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    static String bytes(double bytes) {
        return bytes < 10 << 20 ? String.format(Locale.ROOT, "%,.0f KiB", Math.ceil(bytes / 1_024)) : String.format(Locale.ROOT, "%,.0f MiB", bytes / (1 << 20));
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}

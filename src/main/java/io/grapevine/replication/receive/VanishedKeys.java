package io.grapevine.replication.receive;

import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.crdt.Version;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.store.order.KeyScan;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;

/**
 * The keys that a peer has just removed or emptied, or that have just got a TTL which is about to run out. Another node
 * may lack that change, and still show the key. A removal by prefix does not find such a key in the map, so it looks
 * here.
 */
public final class VanishedKeys {

    /** Past it, the oldest keys are forgotten. */
    private static final int MAX_BYTES = 2 << 20;

    private static final int OVERHEAD_BYTES = 48;

    private static final class Vanished {
        final byte[] address;
        final long nanos;

        Vanished(byte[] address, long nanos) {
            this.address = address;
            this.nanos = nanos;
        }
    }

    private final ArrayDeque<Vanished> byAge = new ArrayDeque<>();
    private int bytes;

    /** A version has got this TTL, or has ended with 0. Notes its key unless clients go on seeing it. */
    public void onChanged(Now now, Version version, long leftNanos) {
        if ((leftNanos < WriteTimeline.RECENT_NANOS || version.isEmptied())
                && version.kind().isOfClients()) {
            add(now, version.address());
        }
    }

    private void add(Now now, byte[] address) {
        byAge.add(new Vanished(address, now.nanos()));
        bytes += OVERHEAD_BYTES + address.length;
        forget(now);
    }

    void forget(Now now) {
        while (!byAge.isEmpty()
                && (bytes > MAX_BYTES || now.nanos() - byAge.element().nanos >= WriteTimeline.RECENT_NANOS)) {
            bytes -= OVERHEAD_BYTES + byAge.remove().address.length;
        }
    }

    /**
     * The addresses of the keys with a prefix. Some may have a value again.
     *
     * @param database {@link KeyScan#ALL_DATABASES} for all
     */
    public List<byte[]> withPrefix(int database, byte[] prefix) {
        return byAge.stream()
                .map(vanished -> vanished.address)
                .filter(address -> hasPrefix(address, database, prefix))
                .toList();
    }

    private static boolean hasPrefix(byte[] address, int database, byte[] prefix) {
        boolean isEscaped = EscapedKey.isAddress(address);
        byte[] key = isEscaped ? EscapedKey.key(address) : address;
        return (database == KeyScan.ALL_DATABASES || database == (isEscaped ? EscapedKey.database(address) : 0))
                && key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}

package io.grapevine.tools.transfer;

/** How many keys to ask a server for at once. It holds the replies to a whole batch in its memory, so batches of large values are short. */
final class BatchSize {

    private static final long WANTED_BYTES = 4 << 20;

    private int keys = 16;

    int keys() {
        return keys;
    }

    void onBatch(int keyCount, long bytes) {
        if (keyCount > 0) {
            keys = (int) Math.max(1, Math.min(Math.min(KeyScan.MAX_BATCH_KEYS, 2L * keys), keyCount * WANTED_BYTES / Math.max(1, bytes)));
        }
    }
}

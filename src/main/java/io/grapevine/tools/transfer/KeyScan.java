package io.grapevine.tools.transfer;

import io.grapevine.net.replies.ServerReply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Returns the keys of one database in batches. A key that exists throughout is in at least one of them. */
final class KeyScan {

    static final int MAX_BATCH_KEYS = 1_000;
    /** The commands for a batch have to fit into the buffers of a socket: a node reads no more of them while its replies are not read. */
    private static final int MAX_BATCH_BYTES = 32_768;

    private final Side side;
    private final int database;
    private final Deque<byte[]> found = new ArrayDeque<>();
    private int shard;
    private String cursor = "0";

    KeyScan(Side side, int database) {
        this.side = side;
        this.database = database;
    }

    /** Returns an empty list at the end. */
    List<byte[]> next(int mostKeys) throws IOException {
        side.select(database);
        while (found.isEmpty() && shard < side.shards().size()) {
            RespConnection connection = side.shards().get(shard);
            ServerReply page = Side.must(connection, "SCAN", connection.call("SCAN", cursor, "COUNT", MAX_BATCH_KEYS));
            page.item(1).items().forEach(key -> found.add(key.bytes()));
            cursor = page.item(0).text();
            shard += cursor.equals("0") ? 1 : 0;
        }
        return takeBatch(found, mostKeys);
    }

    static List<byte[]> takeBatch(Deque<byte[]> keys, int mostKeys) {
        List<byte[]> batch = new ArrayList<>();
        for (long bytes = 0; !keys.isEmpty() && batch.size() < mostKeys && bytes < MAX_BATCH_BYTES; bytes += batch.get(batch.size() - 1).length) {
            batch.add(keys.remove());
        }
        return batch;
    }
}

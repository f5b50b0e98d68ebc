package io.grapevine.redis.places;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;

/** How large a command or a transaction on strong keys may be. The limit applies to its arguments, and on the leader to what it writes. */
public final class RequestLimit {

    /** While it is replicated, a request exists about seven times in the leader's memory. */
    private static final int HEAP_SHARE = 16;
    /** Half of the longest message between nodes. */
    private static final long CEILING_BYTES = 128 << 20;
    /** Room for the key and the other arguments beside the largest value. */
    private static final long SLACK_BYTES = 1 << 20;

    private final ByteKeyCache cache;
    private final long heapShareBytes = Math.min(Runtime.getRuntime().maxMemory() / HEAP_SHARE, CEILING_BYTES);

    public RequestLimit(ByteKeyCache cache) {
        this.cache = cache;
    }

    /** Any value that the config allows can be written whole. */
    public long maxBytes() {
        return Math.max(heapShareBytes, Math.max(cache.maxValueBytes(), cache.maxCollectionBytes()) + SLACK_BYTES);
    }

    /** Discards the client's transaction if its arguments are too large. A single command has a lower limit, as on merged keys. */
    void check(Client client, Transaction transaction) throws CommandException {
        long bytes = transaction.queue().stream().mapToLong(queued -> argumentBytes(queued.request())).sum();
        if (bytes > maxBytes()) {
            client.endTransaction();
            throw new CommandException("EXECABORT Transaction discarded because it has " + bytes + " bytes; " + allowed(maxBytes()));
        }
    }

    /** The error for a command that the leader has undone. */
    public static String writesError(long maxBytes) {
        return "ERR the command wrote too much, so it was undone; " + allowed(maxBytes);
    }

    private static String allowed(long maxBytes) {
        return "allowed on strong keys: " + maxBytes + " bytes. Split it";
    }

    static long argumentBytes(Request request) {
        long bytes = 0;
        for (int i = 0; i < request.count(); i++) {
            bytes += request.length(i);
        }
        return bytes;
    }
}

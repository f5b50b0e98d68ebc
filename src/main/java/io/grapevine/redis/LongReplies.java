package io.grapevine.redis;

import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.resp.Request;

/**
 * Remembers how long the replies were of commands that cannot be postponed once they have begun, because they write. Clients repeat their commands, so the
 * next such command can ask for memory before it begins, and others need not wait. For one event loop.
 */
final class LongReplies {

    /** A command replaces the one that had its slot. */
    private static final int SLOTS = 256;
    private static final int MAX_HASHED_BYTES = 256;

    private final int[] signatures = new int[SLOTS];
    private final long[] replyBytes = new long[SLOTS];

    /** A hash of the command's name and its first argument, which is a key or a script. For EXEC, of all queued commands. */
    static int signature(Client client, Command command, Request request) {
        int hash = hash(command, request);
        Transaction transaction = client.transaction();
        if (transaction != null && command.isExec()) {
            for (Transaction.QueuedCommand queued : transaction.queue()) {
                hash = 31 * hash + (queued.command().access().changes() ? queued.command().name().hashCode() : hash(queued.command(), queued.request()));
            }
        }
        return hash;
    }

    private static int hash(Command command, Request request) {
        int hash = command.name().hashCode();
        for (int i = 0; request.count() > 1 && i < Math.min(request.length(1), MAX_HASHED_BYTES); i++) {
            hash = 31 * hash + request.byteAt(1, i);
        }
        return hash;
    }

    /** The length of the last reply; 0 if it is not known. */
    long expectedBytes(int signature) {
        int slot = Math.floorMod(signature, SLOTS);
        return signatures[slot] == signature ? replyBytes[slot] : 0;
    }

    void onReply(int signature, long bytes) {
        int slot = Math.floorMod(signature, SLOTS);
        signatures[slot] = signature;
        replyBytes[slot] = bytes;
    }
}

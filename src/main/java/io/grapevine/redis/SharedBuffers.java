package io.grapevine.redis;

import io.grapevine.redis.resp.Reply;
import org.jspecify.annotations.Nullable;

/**
 * The buffers that all connections of an event loop use, one after the other: for commands that have arrived, and for replies.
 *
 * <p>A connection has them for one turn. When it gives them back, nothing is left in them that it has written or still needs, because anybody may be next: with io_uring
 * also between two reads of the same connection. Where assertions are on, as in tests, they are overwritten at that moment, so that whoever still reads them fails at once.
 */
final class SharedBuffers {

    /** Netty reads no more at once. */
    private static final int INPUT_BYTES = 65_536;

    private final byte[] input = new byte[INPUT_BYTES];
    private final Reply reply = new Reply();
    private @Nullable RedisConnection user;

    byte[] input() {
        return input;
    }

    Reply reply() {
        return reply;
    }

    /** Whether any connection has them. */
    boolean areInUse() {
        return user != null;
    }

    boolean areUsedBy(RedisConnection connection) {
        return user == connection;
    }

    void take(RedisConnection by) {
        if (user != null) {
            throw new IllegalStateException("another connection has the buffers of this event loop");
        }
        user = by;
    }

    void giveBack() {
        // What is left belongs to nobody: its connection has failed.
        reply.discard();
        assert isOverwritten();
        user = null;
    }

    private boolean isOverwritten() {
        Reply.overwrite(input);
        reply.overwrite();
        return true;
    }
}

package io.grapevine.redis.values;

import io.grapevine.cache.WriteBatch;
import io.grapevine.cache.WriteResult;
import io.grapevine.redis.command.PendingWrite;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.function.Consumer;

/** A write that breaks off because of an error in the node. */
public final class BrokenWrite extends PendingFieldWrite {

    private BrokenWrite() {}

    /** Of a command whose first argument is the key. */
    public static PendingWrite ofCommand(Request request) throws CommandException {
        return new BrokenWrite().of(request);
    }

    @Override
    boolean tryIn(WriteBatch batch) {
        return false;
    }

    @Override
    long run(Consumer<WriteResult> onWrite) {
        throw new NoClassDefFoundError("a class that is missing");
    }
}

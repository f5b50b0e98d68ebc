package io.grapevine.redis.command;

import io.grapevine.cache.BatchedWrite;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;

/** A write that is executed together with those of other clients, and answered afterwards. */
public interface PendingWrite extends BatchedWrite {

    /** Writes the reply. An exception is the reply, instead. */
    void answer(Client client, Reply reply) throws CommandException;

    /** It was answered, or will never be executed. Nobody uses it any more, so it can stand for another command. */
    default void release() {}
}

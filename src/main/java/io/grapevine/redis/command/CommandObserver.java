package io.grapevine.redis.command;

import io.grapevine.cache.WriteResult;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;

/** Hears what one client does. For its event loop. */
public interface CommandObserver {

    /** Called before each command, also one that a script calls. */
    void onCommand(Command command, Request request) throws CommandException;

    /** The client has changed something. */
    void onOwnWrite(WriteResult result);
}

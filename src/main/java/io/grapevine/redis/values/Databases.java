package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;

/** Reads the numbers of databases. */
final class Databases {

    static final String OUT_OF_RANGE = "ERR DB index is out of range";

    private Databases() {}

    /** @param count how many there are */
    static int read(Request request, int index, int count) throws CommandException {
        long database = request.integer(index);
        if (database < 0 || database >= count) {
            throw new CommandException(OUT_OF_RANGE);
        }
        return (int) database;
    }
}

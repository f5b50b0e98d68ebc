package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.WorkingMemory;
import io.grapevine.types.TypedValue;

/** Adds up the memory for the sets that one command combines, and refuses too many. */
final class CombinedSize {

    private static final int MAX_BYTES = 64 << 20;
    /** The memory that an element takes beside its bytes. */
    private static final int ELEMENT_BYTES = 64;

    private final WorkingMemory memory;
    private final int eachBytes;
    private long bytes;

    /** @param eachBytes what the command needs for each element beside its bytes */
    CombinedSize(WorkingMemory memory, int eachBytes) {
        this.memory = memory;
        this.eachBytes = eachBytes;
    }

    /** Called before the elements of a set are read. */
    void beforeReading(TypedValue set) throws CommandException {
        check(bytes + (long) set.size() * ELEMENT_BYTES);
        memory.add(set.size(), eachBytes, set.mostEncodedBytes());
    }

    void add(byte[] element) {
        bytes += element.length + ELEMENT_BYTES;
    }

    void check() throws CommandException {
        check(bytes);
    }

    private static void check(long total) throws CommandException {
        if (total > MAX_BYTES) {
            throw new CommandException("ERR the sets take more than " + (MAX_BYTES >> 20) + " MiB together; combine fewer or smaller ones at once");
        }
    }
}

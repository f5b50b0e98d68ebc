package io.grapevine.redis.resp;

import io.grapevine.cache.ByteKeyCache;

/**
 * Adds up the heap that one command needs for the elements that it copies, sorts or combines, and refuses the command before it takes more than the entries
 * leave free.
 */
public final class WorkingMemory {

    /** What an element takes beside its bytes: as an array in a list, with a score or in a tree, and while a new value is built of it. */
    public static final int LISTED_BYTES = 32;
    public static final int SORTED_BYTES = 112;
    public static final int STORED_BYTES = 128;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    private final long maxBytes;
    private long bytes;

    /** @param maxBytes how much the command may take */
    public WorkingMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** For a command that begins now. A third of the heap is left to the buffers of clients, the node itself and the garbage collector. */
    public static WorkingMemory beside(ByteKeyCache cache) {
        return new WorkingMemory(Math.max(HEAP_BYTES / 8, HEAP_BYTES / 3 * 2 - cache.bytes()));
    }

    /**
     * Counts elements. To be called before they are in memory.
     *
     * @param eachBytes what each takes beside its bytes
     * @param textBytes the bytes of all of them
     */
    public void add(long count, int eachBytes, long textBytes) throws CommandException {
        bytes += count * eachBytes + textBytes;
        if (bytes > maxBytes) {
            throw new CommandException("ERR the command needs more than " + (maxBytes >> 20)
                    + " MiB of memory, which is what the entries leave free of the heap (-Xmx); use fewer or smaller values at once");
        }
    }
}

package io.grapevine.net.tls;

import io.netty.util.internal.PlatformDependent;

/**
 * How many processors a node sizes its thread pools for. Each thread that does I/O keeps buffers in direct memory,
 * outside the {@link BufferBudget}. A container without a CPU limit sees all processors of its host, and an event loop
 * for each of them would use up its memory.
 */
public final class Parallelism {

    /** The direct memory for each processor. The pooled buffers of an event loop take a few MiB of it. */
    private static final long DIRECT_BYTES_EACH = 16 << 20;
    private static final long HEAP_BYTES_EACH = 32 << 20;

    private Parallelism() {}

    /** The available processors, or as many as the memory of this process has room for. At least 1. */
    public static int processors() {
        Runtime runtime = Runtime.getRuntime();
        return processors(runtime.availableProcessors(), runtime.maxMemory(), PlatformDependent.maxDirectMemory());
    }

    static int processors(int available, long heapBytes, long directBytes) {
        long affordable = Math.min(heapBytes / HEAP_BYTES_EACH, directBytes / DIRECT_BYTES_EACH);
        return (int) Math.min(available, Math.max(2, affordable));
    }
}

package io.grapevine.app;

import io.grapevine.config.MemoryPlan;
import io.grapevine.config.NodeConfig;
import io.grapevine.net.tls.Parallelism;
import io.netty.util.internal.PlatformDependent;

/** Describes how this process divides its memory, for the log and for {@code grapevine doctor}. */
public final class MemoryShares {

    private MemoryShares() {}

    public static String describe(NodeConfig config) {
        return describe(
                MemoryLimit.bytes(),
                Runtime.getRuntime().maxMemory(),
                config.cache().maxBytes(),
                PlatformDependent.maxDirectMemory(),
                Parallelism.processors());
    }

    /** Says how much memory a node needs for entries of this size. */
    static String advise(long entryBytes) {
        long limitBytes = MemoryPlan.limitBytesFor(entryBytes);
        return "Give the container a memory limit of " + (limitBytes >> 20) + " MiB, or start the JVM with -Xmx"
                + (MemoryPlan.heapBytes(limitBytes) >> 20) + "m";
    }

    /** @param limitBytes {@code Long.MAX_VALUE} if there is no limit */
    static String describe(long limitBytes, long heapBytes, long entryBytes, long bufferBytes, int eventLoops) {
        String heap = "the heap has " + (heapBytes >> 20) + " MiB, of which entries may take " + (entryBytes >> 20);
        if (limitBytes == Long.MAX_VALUE) {
            return heap;
        }
        String start = "of the limit of " + (limitBytes >> 20) + " MiB, " + heap;
        long restBytes = limitBytes - heapBytes - bufferBytes;
        // Unless direct memory has a limit of its own, the JVM allows as much as the heap has.
        return restBytes < 0 || bufferBytes == heapBytes
                ? start
                : start + "; network buffers have " + (bufferBytes >> 20) + ", and the JVM with its threads ("
                        + eventLoops + (eventLoops == 1 ? " event loop" : " event loops") + ") has "
                        + (restBytes >> 20);
    }
}

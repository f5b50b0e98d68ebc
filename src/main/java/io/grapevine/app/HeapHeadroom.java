package io.grapevine.app;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Lets the heap grow towards {@code -Xmx} while large values are overwritten.
 *
 * <p>The options in {@code k8s/java.options} make G1 shrink the heap after each marking cycle. Large values outlive the
 * young generation and then die, so a small heap would be marked, shrunk and expanded several times a second. G1 has no
 * option that tells these loads apart, but its free ratios can be changed at run time. An idle node gets the usual
 * ratios back at its periodic collection. Runs on the JVM's notification thread.
 */
final class HeapHeadroom {

    /** The least and the most free heap after a marking cycle, in percent. */
    enum Mode {
        /** The ratios of the start script and the image. */
        TIGHT("30", "40"),
        HOLD("30", "100"),
        GROW("65", "100");

        final String minFree;
        final String maxFree;

        Mode(String minFree, String maxFree) {
            this.minFree = minFree;
            this.maxFree = maxFree;
        }
    }

    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String OLD_POOL = "G1 Old Gen";
    private static final long WINDOW_MILLIS = 1_000;
    /** Overwrites of small entries promote far less, because they reuse their slots. */
    private static final long BUSY_BYTES_PER_SECOND = 8 << 20;
    /** The heap grows until it is as large as the promotions of this time, so it does not fill a large machine. */
    private static final long ROOM_SECONDS = 8;
    /** Shorter than the interval of the periodic collection. */
    private static final long HOLD_MILLIS = 30_000;

    private static final AtomicBoolean IS_INSTALLED = new AtomicBoolean();

    private Mode mode = Mode.TIGHT;
    private long windowStartMillis;
    private long windowBytes;
    private long holdUntilMillis;

    HeapHeadroom() {}

    /** For a process that only runs nodes. Does nothing if the user has chosen other ratios or another collector. */
    static void install() {
        if (IS_INSTALLED.getAndSet(true)) {
            return;
        }
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector.getName().equals("G1 Young Generation") && collector instanceof NotificationEmitter emitter) {
                HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
                if (jvm.getVMOption(MIN_FREE).getValue().equals(Mode.TIGHT.minFree)
                        && jvm.getVMOption(MAX_FREE).getValue().equals(Mode.TIGHT.maxFree)) {
                    HeapHeadroom headroom = new HeapHeadroom();
                    emitter.addNotificationListener((event, _) -> headroom.onEvent(event, jvm), null, null);
                }
            }
        }
    }

    /** Returns the mode from now on. */
    Mode onCollection(long uptimeMillis, long promotedBytes, long heapBytes) {
        windowBytes += Math.max(0, promotedBytes);
        long millis = uptimeMillis - windowStartMillis;
        if (millis >= WINDOW_MILLIS) {
            long bytesPerSecond = windowBytes * 1_000 / millis;
            windowStartMillis = uptimeMillis;
            windowBytes = 0;
            if (bytesPerSecond >= BUSY_BYTES_PER_SECOND) {
                holdUntilMillis = uptimeMillis + HOLD_MILLIS;
                mode = heapBytes < bytesPerSecond * ROOM_SECONDS ? Mode.GROW : Mode.HOLD;
            } else {
                mode = uptimeMillis < holdUntilMillis ? Mode.HOLD : Mode.TIGHT;
            }
        }
        return mode;
    }

    private void onEvent(Notification event, HotSpotDiagnosticMXBean jvm) {
        GcInfo collection = GarbageCollectionNotificationInfo.from((CompositeData) event.getUserData())
                .getGcInfo();
        MemoryUsage before = collection.getMemoryUsageBeforeGc().get(OLD_POOL);
        MemoryUsage after = collection.getMemoryUsageAfterGc().get(OLD_POOL);
        long promotedBytes = before == null || after == null ? 0 : after.getUsed() - before.getUsed();
        Mode last = mode;
        if (onCollection(
                        collection.getEndTime(),
                        promotedBytes,
                        Runtime.getRuntime().totalMemory())
                != last) {
            // The JVM refuses a minimum above the maximum, also between two changes.
            jvm.setVMOption(MIN_FREE, Mode.TIGHT.minFree);
            jvm.setVMOption(MAX_FREE, mode.maxFree);
            jvm.setVMOption(MIN_FREE, mode.minFree);
        }
    }
}

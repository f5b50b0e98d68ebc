package io.grapevine.app;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Writes lines in their order on a thread of its own, so that a full pipe or a hanging disk blocks no other thread. A
 * full queue drops its oldest lines, because the newest ones explain an exit. Thread-safe.
 */
final class OutputQueue {

    private static final class Line {
        final PrintStream target;
        final byte[] bytes;

        Line(PrintStream target, byte[] bytes) {
            this.target = target;
            this.bytes = bytes;
        }
    }

    private final int maxBytes;
    private final LongConsumer onDropped;
    private final Queue<Line> lines = new ArrayDeque<>();
    private long queuedBytes;
    private long droppedCount;
    private long reportedCount;
    private boolean isWriting;

    private OutputQueue(int maxBytes, LongConsumer onDropped) {
        this.maxBytes = maxBytes;
        this.onDropped = onDropped;
    }

    /** @param onDropped gets the number of newly dropped lines when the reader has caught up. It may write a line */
    static OutputQueue start(int maxBytes, LongConsumer onDropped) {
        OutputQueue queue = new OutputQueue(maxBytes, onDropped);
        Thread writer = new Thread(queue::writeForever, "output-writer");
        writer.setDaemon(true);
        writer.start();
        return queue;
    }

    /** Returns a stream that queues its bytes at the end of a line, and when it is flushed. */
    OutputStream streamTo(PrintStream target) {
        return new OutputStream() {
            private ByteArrayOutputStream line = new ByteArrayOutputStream();

            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                line.write(bytes, from, length);
                if (line.size() >= maxBytes || length > 0 && bytes[from + length - 1] == '\n') {
                    flush();
                }
            }

            @Override
            public synchronized void flush() {
                if (line.size() > 0) {
                    add(new Line(target, line.toByteArray()));
                    line = new ByteArrayOutputStream();
                }
            }
        };
    }

    synchronized long droppedCount() {
        return droppedCount;
    }

    /** Waits until all lines are written, or the time is over. */
    synchronized void drain(long millis) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        try {
            while ((isWriting || !lines.isEmpty()) && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void add(Line line) {
        queuedBytes += line.bytes.length;
        while (queuedBytes > maxBytes && !lines.isEmpty()) {
            queuedBytes -= lines.remove().bytes.length;
            droppedCount++;
        }
        lines.add(line);
        notifyAll();
    }

    private void writeForever() {
        try {
            while (true) {
                Line line = take();
                line.target.write(line.bytes, 0, line.bytes.length);
                line.target.flush();
                long count = takeUnreportedCount();
                if (count > 0) {
                    onDropped.accept(count);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Line take() throws InterruptedException {
        isWriting = false;
        notifyAll();
        while (lines.isEmpty()) {
            wait();
        }
        isWriting = true;
        Line line = lines.remove();
        queuedBytes -= line.bytes.length;
        return line;
    }

    /** Returns 0 while there is a backlog, in which the report would only displace other lines. */
    private synchronized long takeUnreportedCount() {
        long count = lines.isEmpty() ? droppedCount - reportedCount : 0;
        reportedCount += count;
        return count;
    }
}

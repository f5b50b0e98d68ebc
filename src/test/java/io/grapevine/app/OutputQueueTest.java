package io.grapevine.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class OutputQueueTest {

    @Test
    void aBlockedTargetLosesTheOldestLinesWholeAndTheyAreCounted() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        AtomicLong reported = new AtomicLong();
        OutputQueue queue = OutputQueue.start(100, reported::addAndGet);
        PrintStream out = new PrintStream(queue.streamTo(new PrintStream(written, false, UTF_8)), false, UTF_8);

        // The writer blocks on this monitor.
        synchronized (written) {
            for (int i = 1_000; i < 2_000; i++) {
                out.print("line ");
                out.print(i + "\n");
            }
            queue.drain(1);
        }
        queue.drain(Patience.MILLIS);

        List<String> lines = written.toString(UTF_8).lines().toList();
        assertThat(lines)
                .hasSizeBetween(10, 11)
                .isSorted()
                .endsWith("line 1999")
                .allMatch(line -> line.length() == 9);
        assertThat(queue.droppedCount()).isEqualTo(1_000 - lines.size()).isEqualTo(reported.get());
    }
}

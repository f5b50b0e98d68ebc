package io.grapevine.ops.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What clients hear of a queue that refuses writes. */
final class WriteQueueTest {

    @Test
    void saysWhetherTheDiskIsSlowOrFails() {
        WriteQueue queue = new WriteQueue(4, 1_000, true, () -> {});
        queue.add(LoggedWrite.ofLog(LoggedWrite.Kind.START, 1, 0));
        assertThat(queue.refusal()).isNull();
        queue.add(LoggedWrite.ofLog(LoggedWrite.Kind.STOP, 1, 0));
        queue.add(LoggedWrite.ofLog(LoggedWrite.Kind.START, 1, 0));
        assertThat(queue.refusal()).contains("faster than the disk", "retry later");
        queue.setFailing(true);
        assertThat(queue.refusal()).contains("cannot be written", "the log of the node says why");
        queue.setFailing(false);
        queue.take(new QueuedWrites());
        assertThat(queue.refusal()).isNull();
    }
}

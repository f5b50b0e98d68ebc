package io.grapevine.tools.trial;

import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Removes a key that does not exist, writes it next, mostly at another node, and reads it a few times. A removal
 * cancels earlier writes that arrive late, and must not take this one for such a write.
 */
final class RemovedFirst implements Workload {

    private enum Step { REMOVE, WRITE, READ, READ_AGAIN, READ_LAST, CLEAN_UP }

    private final ClientContext client;
    private @Nullable TrackedValue current;
    private Step next = Step.REMOVE;
    private long createdCount;

    RemovedFirst(ClientContext client) {
        this.client = client;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        TrackedValue value = current;
        if (value != null && value.isLost()) {
            client.lost().add(value.key());
            value = null;
        }
        if (value == null) {
            value = new TrackedValue("removed-first/", client, ++createdCount, ValueType.draw(random),
                    client.judges().laterWrites()::onSighting);
            current = value;
            next = Step.REMOVE;
        }
        boolean isRead = next != Step.REMOVE && next != Step.WRITE && next != Step.CLEAN_UP;
        if (isRead ? !value.isReadableAt(pipeline.node())
                : !value.isWritableAt(pipeline.node()) || !pipeline.ending().stays()) {
            return;
        }
        switch (next) {
            case REMOVE -> value.remove(pipeline);
            case WRITE -> value.add(pipeline);
            case READ, READ_AGAIN, READ_LAST -> value.read(pipeline);
            case CLEAN_UP -> {
                value.remove(pipeline);
                current = null;
            }
        }
        next = switch (next) {
            case REMOVE -> Step.WRITE;
            case WRITE -> Step.READ;
            case READ -> Step.READ_AGAIN;
            case READ_AGAIN -> Step.READ_LAST;
            case READ_LAST, CLEAN_UP -> Step.CLEAN_UP;
        };
    }
}

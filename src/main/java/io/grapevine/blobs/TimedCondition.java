package io.grapevine.blobs;

import org.jspecify.annotations.Nullable;

/**
 * The condition of a write that also has a deadline. For network interfaces.
 *
 * @param deadlineCheck throws if the deadline has passed. It runs under the node's lock, where the write gets its
 *     timestamp
 */
public record TimedCondition(BlobCondition condition, Runnable deadlineCheck) implements BlobCondition {
    @Override
    public boolean allows(@Nullable Blob shown) {
        deadlineCheck.run();
        return condition.allows(shown);
    }
}

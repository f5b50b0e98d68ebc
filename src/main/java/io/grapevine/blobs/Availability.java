package io.grapevine.blobs;

import java.util.List;

/**
 * The result of checking random pieces of a blob on the nodes that store its parts.
 *
 * @param data how many of the parts are needed to read the blob
 */
public record Availability(Blob blob, int data, List<ColumnCheck> parts) {

    /** How many parts were verified completely. */
    public int verifiedParts() {
        return (int) parts.stream().filter(part -> part.problem() == null).count();
    }

    /** Whether the blob can be read, as far as the samples tell. */
    public boolean isAvailable() {
        return verifiedParts() >= data;
    }

    /** How many more parts may be lost before the blob can no longer be read; negative if it cannot be read now. */
    public int spareParts() {
        return verifiedParts() - data;
    }
}

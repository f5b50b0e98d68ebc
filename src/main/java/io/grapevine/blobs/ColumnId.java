package io.grapevine.blobs;

import io.grapevine.base.Check;
import io.grapevine.base.Origin;
import io.grapevine.blobs.erasure.ErasureCode;

/**
 * Identifies one column of one upload.
 *
 * @param upload 128 random bits, drawn for each upload
 * @param position 0 to k - 1 for data, k to k + m - 1 for parity
 */
public record ColumnId(Origin upload, int position) {

    static final int MAX_POSITION = ErasureCode.MAX_DATA + ErasureCode.MAX_PARITY - 1;

    public ColumnId {
        Check.between("position", position, 0, MAX_POSITION);
    }

    /** The upload and the position, joined by a dot. */
    @Override
    public String toString() {
        return upload + "." + position;
    }
}

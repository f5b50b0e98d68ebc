package io.grapevine.ops.history;

/**
 * What readers may see of a log.
 *
 * @param checkpoint the last one. All records that it counts are on the disk.
 * @param index that of the last file of records, if it is not complete
 * @param lastBytes how many bytes of that file are signed
 */
record LogState(Checkpoint checkpoint, RecordIndex index, int lastBytes) {

    long size() {
        return checkpoint.size();
    }
}

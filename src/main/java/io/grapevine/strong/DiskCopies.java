package io.grapevine.strong;

/**
 * Which nodes have synced a write to their disks.
 *
 * @param isLocal whether this node has
 * @param otherCount how many other nodes have
 */
public record DiskCopies(boolean isLocal, int otherCount) {

    public boolean covers(DiskCopies wanted) {
        return (isLocal || !wanted.isLocal) && otherCount >= wanted.otherCount;
    }
}

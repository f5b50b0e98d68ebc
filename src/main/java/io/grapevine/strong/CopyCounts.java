package io.grapevine.strong;

/**
 * Which nodes hold a write.
 *
 * @param othersInMemory how many other nodes have it in their log
 * @param isOnLocalDisk whether this node has synced it to its disk
 * @param othersOnDisk how many other nodes have synced it
 */
public record CopyCounts(int othersInMemory, boolean isOnLocalDisk, int othersOnDisk) {

    public static final CopyCounts NONE = new CopyCounts(0, false, 0);

    public boolean covers(CopyCounts wanted) {
        return othersInMemory >= wanted.othersInMemory && (isOnLocalDisk || !wanted.isOnLocalDisk) && othersOnDisk >= wanted.othersOnDisk;
    }
}

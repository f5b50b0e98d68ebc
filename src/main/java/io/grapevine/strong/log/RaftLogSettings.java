package io.grapevine.strong.log;

/**
 * How a node keeps its Raft log.
 *
 * @param cluster the name of the cluster, which the files must have too
 * @param isRelaxed whether the node acknowledges entries before they are synced ({@code disk.sync} is {@code everysec})
 * @param segmentBytes a checkpoint begins when the log has grown by so much, and by the size of the last checkpoint: {@link #SEGMENT_BYTES}, or less in a simulation
 */
public record RaftLogSettings(String cluster, boolean isRelaxed, long segmentBytes) {

    public static final long SEGMENT_BYTES = 64 << 20;
}

package io.grapevine.crdt;

/** An entry after a touch, as it travels between replicas. */
final class TouchedVersion extends VersionedEntry {

    private final long touch;
    private final long creation;

    TouchedVersion(Dot dot, long timestamp, long touch, long creation, long leftNanos, Object content) {
        super(dot, timestamp, leftNanos, content);
        this.touch = touch;
        this.creation = creation;
    }

    @Override
    public long creation() {
        return creation;
    }

    @Override
    public long touch() {
        return touch;
    }
}

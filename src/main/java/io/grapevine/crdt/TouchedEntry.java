package io.grapevine.crdt;

/** An entry after a touch. */
final class TouchedEntry extends Entry {

    private final long touch;
    private final long creation;

    TouchedEntry(OriginState originState, long number, long timestamp, long touch, long deadlineNanos, Object content, long keyHash) {
        super(content, originState, number, timestamp, deadlineNanos, keyHash);
        this.touch = touch;
        this.creation = 0;
    }

    TouchedEntry(Entry of, long touch, long creation, long deadlineNanos) {
        super(of, deadlineNanos);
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

    @Override
    protected long touchHash() {
        return originState().touchHash(contentHash(), touch);
    }
}

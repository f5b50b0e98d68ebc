package io.grapevine.crdt;

/** An entry after a touch. */
final class TouchedEntry extends Entry {

    private final long touch;

    TouchedEntry(OriginState originState, long number, long timestamp, long touch, long deadlineNanos, Object content, long keyHash) {
        super(content, originState, number, timestamp, deadlineNanos, keyHash);
        this.touch = touch;
    }

    TouchedEntry(Entry of, long touch, long deadlineNanos) {
        super(of, deadlineNanos);
        this.touch = touch;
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

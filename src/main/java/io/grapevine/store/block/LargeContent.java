package io.grapevine.store.block;

import io.grapevine.base.LargeValue;

/** What an entry with a {@link LargeValue} has in the place of its block. */
public final class LargeContent {

    private final byte[] head;
    private final LargeValue value;

    /** @param head the block without the value; shared, not copied */
    public LargeContent(byte[] head, LargeValue value) {
        this.head = head;
        this.value = value;
    }

    public byte[] head() {
        return head;
    }

    public LargeValue value() {
        return value;
    }
}

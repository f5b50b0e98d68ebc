package io.grapevine.crdt;

import io.grapevine.base.KeyedHash;

/**
 * A key under the class name that programs were compiled against before build d1f46f1d. {@link OrMap#key} returns it,
 * so that they still link. All other code imports the superclass.
 */
@SuppressWarnings("SameNameButDifferent")
public final class Key extends io.grapevine.store.block.Key {

    private Key(io.grapevine.store.block.Key key) {
        super(key);
    }

    /** Creates a key from the bytes that are stored. */
    public static Key of(KeyedHash hash, byte[] bytes) {
        return new Key(io.grapevine.store.block.Key.of(hash, bytes));
    }
}

package io.grapevine.node;

import io.grapevine.base.LogUnavailableException;
import io.grapevine.crdt.OrMap;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import org.jspecify.annotations.Nullable;

/** Refuses writes of clients while all of them have to be in a log that cannot be written. */
final class LogGuard {

    private final OrMap map;
    /** Why clients may not write; null if they may. */
    private @Nullable String refusal;

    LogGuard(OrMap map) {
        this.map = map;
    }

    /** As {@link Node#onCall}. */
    void onCall() {
        refusal = map.writeRefusal();
    }

    /** @throws LogUnavailableException if this key cannot be changed now */
    void check(Key key) {
        if (refusal != null) {
            check(EntryKind.of(key.bytes(), 0, key.bytes().length));
        }
    }

    /** @throws LogUnavailableException if an entry of this kind cannot be written now */
    void check(EntryKind kind) {
        if (refusal != null && kind.isOfClients()) {
            throw new LogUnavailableException(refusal);
        }
    }
}

package io.grapevine.redis.values;

import io.grapevine.cache.CacheEntry;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.resp.WorkingMemory;
import io.grapevine.types.FieldsCopy;
import io.grapevine.types.TypedValue;
import java.lang.ref.Reference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Prepares RENAME, COPY and MOVE of a large collection in slices, while other clients go on. The command itself is still one step under the node's lock, and
 * a short one unless the collection has changed meanwhile. For one event loop.
 */
final class LargeCopies {

    /** Smaller collections are copied within a few milliseconds. */
    private static final int LEAST_ELEMENTS = 8_192;
    /** What a copy takes for each element while it is made, beside the element. */
    private static final int PREPARED_BYTES = 17;

    private final Entries entries;
    private final LongCommands longCommands;

    LargeCopies(Entries entries, LongCommands longCommands) {
        this.entries = entries;
        this.longCommands = longCommands;
    }

    /** @param copy copies the value of its first argument */
    Command.Handler prepared(Command.Handler copy) {
        return (client, request, reply) -> {
            byte[] key = request.key(1);
            TypedValue value = largeValue(key);
            if (value != null) {
                WorkingMemory.beside(entries.cache()).add(value.size(), PREPARED_BYTES, value.mostEncodedBytes());
            }
            if (value == null || !canWait(client)) {
                copy.run(client, request, reply);
                return;
            }
            Preparation preparation = new Preparation(key);
            longCommands.start(client, preparation, request, (sameClient, sameRequest, into) -> {
                try {
                    copy.run(sameClient, sameRequest, into);
                } finally {
                    Reference.reachabilityFence(preparation);
                }
            });
        };
    }

    private boolean canWait(Client client) {
        return !client.isExecuting() && longCommands.hasRoom();
    }

    private @Nullable TypedValue largeValue(byte[] key) {
        CacheEntry entry = entries.shown(key);
        TypedValue.Type type = entry == null ? null : entry.type();
        boolean isCollection = type == TypedValue.Type.HASH || type == TypedValue.Type.SET || type == TypedValue.Type.SORTED_SET || type == TypedValue.Type.LIST
                || type == TypedValue.Type.STREAM;
        TypedValue value = entry != null && isCollection ? entry.typedValue() : null;
        return value != null && value.size() >= LEAST_ELEMENTS ? value : null;
    }

    /** Takes the value that the key has when its turn has come, and gives up if that changes. */
    private final class Preparation implements BooleanSupplier {

        private final byte[] key;
        private @Nullable FieldsCopy copy;

        Preparation(byte[] key) {
            this.key = key;
        }

        @Override
        public boolean getAsBoolean() {
            TypedValue value = largeValue(key);
            if (value == null || copy != null && !copy.isOf(value)) {
                copy = null;
                return false;
            }
            copy = copy == null ? FieldsCopy.prepare(value) : copy;
            return copy.step();
        }
    }
}

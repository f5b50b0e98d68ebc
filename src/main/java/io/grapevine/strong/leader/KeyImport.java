package io.grapevine.strong.leader;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.types.TypedValue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Supplies the atomic keys that become strong keys when their prefix begins. Called on the leader, under the node's lock. */
public interface KeyImport {

    /** Imports nothing. */
    KeyImport NONE = new KeyImport() {
        @Override
        public CompletionStage<List<ImportedKey>> read(List<String> prefixes) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public void onImported(List<String> prefixes) {
            // There is nothing to report.
        }
    };

    /** One key, which replaces a merged one of the same name. */
    final class ImportedKey {

        public final byte[] address;
        public final String contentType;
        public final byte[] text;
        public final @Nullable TypedValue value;
        public final long leftNanos;

        /**
         * @param address as in {@link EscapedKey#address}
         * @param value null for a string
         * @param leftNanos the ttl, or {@link VersionedEntry#FOREVER}
         */
        public ImportedKey(byte[] address, String contentType, byte[] text, @Nullable TypedValue value, long leftNanos) {
            this.address = address;
            this.contentType = contentType;
            this.text = text;
            this.value = value;
            this.leftNanos = leftNanos;
        }
    }

    /** Reads the keys with these prefixes. If the result fails, it is asked for again. */
    CompletionStage<List<ImportedKey>> read(List<String> prefixes);

    /** The keys are strong now, and no longer in the table of atomic keys. */
    void onImported(List<String> prefixes);
}

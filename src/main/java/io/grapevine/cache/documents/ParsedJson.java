package io.grapevine.cache.documents;

import com.google.common.cache.CacheBuilder;
import io.grapevine.types.DocumentValue;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps the documents that plain values were parsed into, so that reading one part after the other parses the text once. A document is found by the identity of
 * the object that holds its text, and goes when that is collected. There is one for the JVM, because its limit is a share of the heap. Thread-safe.
 */
public final class ParsedJson {

    /** Shorter texts are parsed about as quickly as they are found. */
    private static final int LEAST_TEXT_BYTES = 512;
    /** The documents take at most this part of the heap. Past it, the least recently used ones are dropped. */
    private static final int HEAP_SHARE = 16;
    /** A decoded document of few values takes so much more than it weighs. */
    private static final int SMALL_OVERHEAD_BYTES = 16 << 10;

    private static final Map<Object, DocumentValue> DOCUMENTS = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .weakKeys()
            .softValues()
            .maximumWeight(Runtime.getRuntime().maxMemory() / HEAP_SHARE)
            .<Object, DocumentValue>weigher((holder, document) -> (int) Math.min(Integer.MAX_VALUE, document.weightBytes() + SMALL_OVERHEAD_BYTES))
            .build()
            .asMap();

    private ParsedJson() {}

    /** @param holder has the same text as long as it lives */
    public static DocumentValue of(Object holder, int textBytes, Supplier<DocumentValue> parse) {
        if (textBytes < LEAST_TEXT_BYTES) {
            return parse.get();
        }
        DocumentValue document = DOCUMENTS.get(holder);
        if (document == null) {
            document = parse.get();
            DOCUMENTS.put(holder, document);
        }
        return document;
    }
}

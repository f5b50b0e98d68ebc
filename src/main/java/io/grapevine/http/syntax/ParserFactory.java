package io.grapevine.http.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the field names that Jackson keeps between requests. A factory remembers thousands of them, whatever their
 * length, and without that table its parsers know no byte offsets. So the factory is replaced regularly. Thread-safe.
 */
final class ParserFactory {

    /** About how much text one factory reads before it is dropped. */
    private static final int MAX_READ_BYTES = 256 << 10;

    private final AtomicLong readBytes = new AtomicLong();
    private volatile JsonFactory current;

    ParserFactory(JsonFactory settings) {
        current = settings.copy();
    }

    JsonFactory forText(int length) {
        JsonFactory factory = current;
        if (readBytes.addAndGet(length) > MAX_READ_BYTES) {
            readBytes.set(0);
            current = factory.copy();
        }
        return factory;
    }
}

package io.grapevine.http.fast;

import io.grapevine.http.syntax.RetryHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The places in a {@link KnownHead} at which the next request may differ: the length, the deadline and the
 * idempotency key of a write, and the values of headers that the fast path does not read, such as
 * {@code traceparent}.
 */
final class VaryingValues {

    /** What a value means to the fast path. */
    enum Kind {
        LENGTH,
        DEADLINE,
        IDEMPOTENCY_KEY,
        UNREAD
    }

    /** A header's value, from behind the colon to the end of the line. */
    record Value(int from, int to, Kind kind) {}

    private final List<Value> values = new ArrayList<>();

    /** @param head from any place in the request line to the empty line, which Netty has found valid */
    VaryingValues(byte[] head, boolean hasBody) {
        AsciiString text = new AsciiString(head, false);
        for (int line = text.indexOf('\n', 0) + 1; head[line] != '\r' && head[line] != '\n'; ) {
            int end = text.indexOf('\n', line);
            if (head[line] <= ' ' || head[end - 1] != '\r') {
                // A folded line belongs to the header before it. Heads in such obsolete forms have to repeat exactly.
                values.clear();
                return;
            }
            int colon = text.indexOf(':', line);
            AsciiString name = text.subSequence(line, colon, false);
            boolean isLength = HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name);
            if (isLength ? hasBody : !FastPathFilter.readsValueOf(name)) {
                values.add(new Value(colon + 1, end - 1, isLength ? Kind.LENGTH : kindOf(name, hasBody)));
            }
            line = end + 1;
        }
    }

    private static Kind kindOf(AsciiString name, boolean isWrite) {
        if (isWrite && RetryHeaders.DEADLINE.contentEqualsIgnoreCase(name)) {
            return Kind.DEADLINE;
        }
        return isWrite && RetryHeaders.IDEMPOTENCY_KEY.contentEqualsIgnoreCase(name)
                ? Kind.IDEMPOTENCY_KEY
                : Kind.UNREAD;
    }

    /** The value that has this position, or ends at it; null if a request must not differ there. */
    @Nullable
    Value at(int position) {
        for (int i = 0; i < values.size(); i++) {
            Value value = values.get(i);
            if (position <= value.to) {
                return position >= value.from ? value : null;
            }
        }
        return null;
    }
}

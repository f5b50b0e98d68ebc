package io.grapevine.tools.transfer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.grapevine.net.replies.ServerReply;
import io.grapevine.redis.rdb.RdbReader;
import io.grapevine.redis.rdb.RdbWriter;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.WorkingMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/** Digests that are equal for equal values, however a server encodes them and in whichever order it returns their elements. */
final class ValueDigest {

    private static final JsonFactory JSON = new JsonFactory();
    /** More than a node can hold in one value. */
    private static final int MAX_PARTS = 6_000_000;
    /** The year 2200. A node shortens deadlines that are centuries away, so all later ones count as equal. */
    private static final long FAR_DEADLINE_MILLIS = 7_258_118_400_000L;

    /** Adds up the digests of parts, so that their order does not matter. */
    private final class Sum implements ValuePart.Sink {
        /** A scan may return an element twice. Lists and streams are read by range. */
        private final Fingerprints seen = new Fingerprints();
        private int count;
        private long total;

        @Override
        public void accept(ValuePart part) throws KeyRefusal {
            ByteBuffer hash = of(part, count);
            if (part.isOrdered() || part.name().startsWith("X") || seen.add(hash.getLong(0))) {
                total += hash.getLong(Long.BYTES);
                if (++count > MAX_PARTS) {
                    throw new KeyRefusal("it has more than " + Words.count(MAX_PARTS, "element"));
                }
            }
        }
    }

    private final MessageDigest digest;

    ValueDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Of the reply to {@code DUMP}; null if that is too large or cannot be decoded. Two different ones may still stand for equal values. */
    @Nullable ByteBuffer ofDump(ServerReply dump) {
        if (dump.isError() || dump.isNull()) {
            return null;
        }
        try {
            RdbReader.Value read = RdbReader.read(dump.bytes(), new WorkingMemory(DumpParts.MAX_BUILD_BYTES));
            byte[] text = read.text();
            digest.update((byte) (text == null ? 1 : 0));
            return ByteBuffer.wrap(digest.digest(text != null ? text : RdbWriter.write(read)));
        } catch (CommandException e) {
            return null;
        }
    }

    /** Of a value that is read page by page. */
    long ofParts(Side side, byte[] key) throws IOException, KeyRefusal {
        Sum sum = new Sum();
        PlainReader.read(side, key, sum);
        return sum.total;
    }

    /** @param position how many parts come before it */
    ByteBuffer of(ValuePart part, int position) {
        add(part.command());
        add(part.isOrdered() ? position : 0);
        if (part.name().equals("JSON.SET")) {
            addDocument((byte[]) part.arguments().get(1));
        } else if (part.name().equals("HPEXPIREAT")) {
            add(Math.min(FAR_DEADLINE_MILLIS, (Long) part.arguments().get(0)));
            add(part.arguments().get(3));
        } else {
            part.arguments().forEach(this::add);
        }
        return ByteBuffer.wrap(digest.digest());
    }

    /** Servers differ in how they print numbers and escape characters. */
    private void addDocument(byte[] text) {
        try (JsonParser parser = JSON.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                add(token.isNumeric() ? "number" : token);
                add(token == JsonToken.VALUE_NUMBER_FLOAT ? parser.getDoubleValue() : parser.getText());
            }
        } catch (IOException e) {
            add(text);
        }
    }

    private void add(Object word) {
        byte[] bytes = word instanceof byte[] given ? given : word.toString().getBytes(StandardCharsets.UTF_8);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        digest.update(bytes);
    }
}

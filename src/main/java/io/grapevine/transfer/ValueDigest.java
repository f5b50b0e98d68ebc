package io.grapevine.transfer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.grapevine.rdb.RdbReader;
import io.grapevine.rdb.RdbWriter;
import io.grapevine.resp.CommandException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Digests that are equal for equal values, however a server encodes them and in whichever order it returns their elements. */
final class ValueDigest {

    private static final JsonFactory JSON = new JsonFactory();

    private final MessageDigest digest;

    ValueDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Of the reply to {@code DUMP}; null if that cannot be decoded. Two different ones may still stand for equal values. */
    @Nullable ByteBuffer ofDump(ServerReply dump) {
        if (dump.isError() || dump.bytes().length > KeyCopier.MAX_DUMP_BYTES) {
            return null;
        }
        try {
            RdbReader read = RdbReader.read(dump.bytes());
            byte[] text = read.text();
            digest.update((byte) (text == null ? 1 : 0));
            return ByteBuffer.wrap(digest.digest(text != null ? text : RdbWriter.write(read)));
        } catch (CommandException e) {
            return null;
        }
    }

    /** Of each part of a value. A set, because a scan may return an element twice. */
    Set<ByteBuffer> ofParts(Side side, byte[] key) throws IOException, KeyRefusal {
        Set<ByteBuffer> parts = new HashSet<>();
        PlainReader.read(side, key, part -> parts.add(of(part, parts.size())));
        return parts;
    }

    /** @param position how many parts come before it */
    ByteBuffer of(ValuePart part, int position) {
        add(part.command());
        add(part.isOrdered() ? position : 0);
        if (part.command().get(0).equals("JSON.SET")) {
            addDocument((byte[]) part.arguments().get(1));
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

package io.grapevine.cache;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryBlock;
import io.grapevine.jsonpath.JsonPath;
import io.grapevine.jsonpath.JsonPathException;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentTree;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.InvalidJsonException;
import io.grapevine.types.Json;
import io.grapevine.types.JsonWriter;
import io.grapevine.types.Write;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads JSON that was written as a plain value, and finds parts of it. */
public final class PlainJson {

    /** The most values that a path finds. */
    private static final int MAX_MATCHES = 100_000;
    /** The longest answer: that of the largest document. */
    private static final int MAX_PART_BYTES = EntryBlock.MAX_VALUE_BYTES;

    private PlainJson() {}

    /** Whether values of this content type are JSON: {@code application/json}, {@code text/json}, and all types that end in {@code +json}. */
    static boolean isJson(String contentType) {
        int semicolon = contentType.indexOf(';');
        String type = (semicolon < 0 ? contentType : contentType.substring(0, semicolon)).strip().toLowerCase(Locale.ROOT);
        return type.equals("application/json") || type.equals("text/json") || type.endsWith("+json");
    }

    /**
     * Makes a document of a plain value. Two nodes that do this with the same write at the same time change one document, not two.
     *
     * @param origin the origin that wrote the plain value
     * @param timestamp of that write
     * @throws WrongTypeException if it is not JSON
     */
    static DocumentValue document(Origin origin, long timestamp, Entry plain) {
        Supplier<DocumentValue> parse = () -> parse(new Write(origin, timestamp, false), ContentTypes.of(plain), plain.value());
        // A local entry has no write of its own, so its document differs each time.
        return plain.isLocal() ? parse.get() : ParsedJson.of(plain, plain.valueLength(), parse);
    }

    /** Without a content type for JSON, only objects and arrays count: a text such as {@code 7} or {@code true} is hardly meant as a document. */
    private static DocumentValue parse(Write write, String contentType, byte[] value) {
        boolean isDeclared = isJson(contentType);
        if (!isDeclared && !beginsLikeContainer(value)) {
            throw new WrongTypeException("the key has a string, not a document");
        }
        try {
            return DocumentValue.ofString(write, Json.read(value));
        } catch (InvalidJsonException e) {
            throw new WrongTypeException("the key has a string that is no document: " + e.getMessage());
        }
    }

    /** Skips space, and the bytes of byte order marks and of UTF-16, so that the error can name the encoding. */
    private static boolean beginsLikeContainer(byte[] value) {
        int first = 0;
        while (first < value.length && value[first] <= ' ') {
            first++;
        }
        return first < value.length && (value[first] == '{' || value[first] == '[');
    }

    /**
     * Finds a part of a value.
     *
     * @param path a JSON pointer such as {@code /items/0} or a JSONPath such as {@code $.items[0]}. A JSONPath that can find several values gives an array of them
     * @return the part as JSON; null if there is none
     * @throws IllegalArgumentException if this is no path, or it finds too much
     * @throws WrongTypeException if the value is not JSON
     */
    public static byte @Nullable [] part(CacheEntry entry, String path) {
        if (entry.typedValue() instanceof DocumentValue document) {
            return part(document, path);
        }
        if (entry.type() != null) {
            return part(entry.contentType(), entry.value(), path);
        }
        Entry plain = entry.stored();
        return part(plain.isLocal() ? parsed(plain, entry.contentType(), entry.valueBuffer()) : document(plain.origin(), plain.timestamp(), plain), path);
    }

    /** As {@link #part(CacheEntry, String)}, for a value of this content type. */
    public static byte @Nullable [] part(String contentType, byte[] value, String path) {
        return part(parse(Write.LATER, contentType, value), path);
    }

    /**
     * As {@link #part(String, byte[], String)}, for a value that is read again and again.
     *
     * @param holder has this value as long as it lives
     */
    public static byte @Nullable [] part(Object holder, String contentType, ByteBuffer value, String path) {
        return part(parsed(holder, contentType, value), path);
    }

    private static DocumentValue parsed(Object holder, String contentType, ByteBuffer value) {
        return ParsedJson.of(holder, value.remaining(), () -> {
            byte[] text = new byte[value.remaining()];
            value.duplicate().get(text);
            return parse(Write.LATER, contentType, text);
        });
    }

    private static byte @Nullable [] part(DocumentValue document, String path) {
        DocumentNode root = document.root();
        if (root == null) {
            return null;
        }
        if (!path.startsWith("$")) {
            if (!path.isEmpty() && path.charAt(0) != '/') {
                throw new IllegalArgumentException("path is '" + path + "'; allowed: a JSON pointer such as /items/0, or a JSONPath such as $.items[0]");
            }
            DocumentNode found = JsonPointer.parse(path).find(root);
            return found == null ? null : found.json();
        }
        try {
            JsonPath parsed = JsonPath.parseForRedis(path);
            if (parsed.isSingular()) {
                DocumentNode found = parsed.first(DocumentTree.TREE, root);
                return found == null ? null : found.json();
            }
            List<DocumentNode> found = parsed.nodes(DocumentTree.TREE, root, MAX_MATCHES);
            return JsonWriter.answer(MAX_PART_BYTES, out -> {
                out.add('[');
                for (DocumentNode node : found) {
                    node.writeTo(out);
                    out.add(',');
                }
                out.close(']');
            });
        } catch (JsonPathException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}

package io.grapevine.redis.values;

import io.grapevine.cache.CacheEntry;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.RedisNumber;
import io.grapevine.types.BloomValue;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The names that Redis, with its default settings, has for the ways to store values. Clients only show them. */
final class Encodings {

    /** Redis keeps strings up to this length in the same block as their header. */
    private static final int EMBEDDED_BYTES = 44;
    private static final int LISTPACK_ELEMENTS = 128;
    static final int LISTPACK_BYTES = 64;
    private static final int INTSET_ELEMENTS = 512;
    /** A list up to this size is one listpack, in which each element takes some bytes beside its own. */
    private static final int LISTPACK_LIST_BYTES = 8_192;
    private static final int LISTPACK_ELEMENT_BYTES = 2;

    private Encodings() {}

    static String of(CacheEntry entry) {
        TypedValue value = entry.typedValue();
        return value == null || Entries.isString(entry) ? ofString(entry) : of(value);
    }

    private static String ofString(CacheEntry entry) {
        return entry.valueLength() <= RedisNumber.MAX_INTEGER_BYTES && isInteger(entry.value()) ? "int"
                : entry.valueLength() <= EMBEDDED_BYTES ? "embstr"
                : "raw";
    }

    private static String of(TypedValue value) {
        boolean small = value.size() <= LISTPACK_ELEMENTS;
        if (value instanceof HashValue) {
            return small && isListpack(value) ? "listpack" : "hashtable";
        }
        if (value instanceof SetValue) {
            return value.size() <= INTSET_ELEMENTS && texts(value).stream().allMatch(Encodings::isInteger) ? "intset" : small && isListpack(value) ? "listpack" : "hashtable";
        }
        if (value instanceof DocumentValue || value instanceof BloomValue) {
            return "raw";
        }
        if (value instanceof StreamValue) {
            return "stream";
        }
        if (value instanceof ListValue) {
            return value.size() <= LISTPACK_LIST_BYTES / LISTPACK_ELEMENT_BYTES
                    && texts(value).stream().mapToLong(element -> LISTPACK_ELEMENT_BYTES + element.length).sum() <= LISTPACK_LIST_BYTES ? "listpack" : "quicklist";
        }
        return small && value instanceof SortedSetValue && isListpack(value) ? "listpack" : "skiplist";
    }

    private static boolean isListpack(TypedValue value) {
        return texts(value).stream().allMatch(text -> text.length <= LISTPACK_BYTES);
    }

    /** The elements of a collection; of a hash the names and the values. */
    private static List<byte[]> texts(TypedValue value) {
        List<byte[]> texts = new ArrayList<>();
        if (value instanceof HashValue hash) {
            hash.visit(0, hash.size(), (name, content) -> Collections.addAll(texts, name, content));
        } else if (value instanceof SetValue set) {
            set.visit(0, set.size(), texts::add);
        } else if (value instanceof ListValue list) {
            list.visit(0, list.size(), texts::add);
        } else if (value instanceof SortedSetValue sorted) {
            sorted.visit(0, sorted.size(), (member, score) -> texts.add(member));
        }
        return texts;
    }

    private static boolean isInteger(byte[] text) {
        try {
            RedisNumber.integer(text, CommandException.NOT_AN_INTEGER);
            return true;
        } catch (CommandException e) {
            return false;
        }
    }
}

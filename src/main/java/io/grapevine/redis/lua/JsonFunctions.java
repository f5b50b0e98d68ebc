package io.grapevine.redis.lua;

import java.util.Locale;

/** The library {@code cjson}: {@code encode}, {@code decode}, {@code null}, and {@link JsonSettings}. */
final class JsonFunctions {

    private final ScriptLimits limits;
    private final JsonSettings settings = new JsonSettings();

    JsonFunctions(ScriptLimits limits) {
        this.limits = limits;
    }

    void addTo(LuaTable library) {
        library.define("encode", arguments -> {
            TextBuilder text = new TextBuilder(limits);
            write(arguments.any(1), text, 0);
            return text.text();
        });
        library.define("decode", arguments -> decode(arguments.text(1)));
        library.define("new", arguments -> {
            LuaTable other = new LuaTable();
            new JsonFunctions(limits).addTo(other);
            return other;
        });
        library.set("null", LuaValue.JSON_NULL);
        library.set("_NAME", LuaString.of("cjson"));
        library.set("_VERSION", LuaString.of("2.1.0"));
        settings.addTo(library);
    }

    /** Another script begins. */
    void reset() {
        settings.reset();
    }

    // ---- reading

    private LuaValue decode(LuaString text) {
        limits.useString(text.length());
        return new JsonReader(limits, text, settings.decodingDepth()).read();
    }

    // ---- writing

    private void write(LuaValue value, TextBuilder text, int depth) {
        limits.use(1);
        if (value == LuaValue.JSON_NULL || value.isNil()) {
            text.add("null");
        } else if (value.isBoolean()) {
            text.add(value.toString());
        } else if (value instanceof LuaString string) {
            writeString(string, text);
        } else if (value instanceof LuaNumber given) {
            text.add(number(given.value()));
        } else if (value instanceof LuaTable table) {
            if (depth == settings.encodingDepth()) {
                throw new LuaError("Cannot serialise, excessive nesting (" + (depth + 1) + ")");
            }
            writeTable(table, text, depth + 1);
        } else {
            throw new LuaError("Cannot serialise " + value.typeName() + ": type not supported");
        }
    }

    private String number(double number) {
        if (!Double.isFinite(number)) {
            throw new LuaError("Cannot serialise number: must not be NaN or Inf");
        }
        int digits = settings.digits();
        return digits == LuaText.DIGITS ? LuaText.number(number) : LuaText.general(number, digits, false);
    }

    private void writeTable(LuaTable table, TextBuilder text, int depth) {
        int length = listLength(table);
        if (length > 0) {
            for (int i = 1; i <= length; i++) {
                text.add(i == 1 ? '[' : ',');
                write(table.get(i), text, depth);
            }
            text.add(']');
            return;
        }
        text.add('{');
        boolean first = true;
        for (LuaTable.Entry entry : table.entries()) {
            LuaString name = entry.key() instanceof LuaNumber key ? LuaString.of(number(key.value()))
                    : LuaText.of(entry.key());
            if (name == null) {
                throw new LuaError("Cannot serialise " + entry.key().typeName()
                        + ": table key must be a number or string");
            }
            if (!first) {
                text.add(',');
            }
            first = false;
            writeString(name, text);
            text.add(':');
            write(entry.value(), text, depth);
        }
        text.add('}');
    }

    /** The highest index of a table that has only positive whole numbers as keys; 0 for all that become objects. */
    private int listLength(LuaTable table) {
        double highest = 0;
        int count = 0;
        limits.use(table.capacity());
        for (LuaTable.Entry entry : table.entries()) {
            if (!(entry.key() instanceof LuaNumber key) || key.value() < 1 || key.value() != Math.rint(key.value())) {
                return 0;
            }
            highest = Math.max(highest, key.value());
            count++;
        }
        if (settings.isSparse(highest, count)) {
            if (settings.sparseAsObject()) {
                return 0;
            }
            throw new LuaError("Cannot serialise table: excessively sparse array");
        }
        return (int) highest;
    }

    /** Bytes above 127 stay as they are. */
    private static void writeString(LuaString string, TextBuilder text) {
        text.add('"');
        for (byte letter : string.bytes()) {
            switch (letter) {
                case '"', '\\', '/' -> text.add('\\').add(letter);
                case '\b' -> text.add("\\b");
                case '\f' -> text.add("\\f");
                case '\n' -> text.add("\\n");
                case '\r' -> text.add("\\r");
                case '\t' -> text.add("\\t");
                default -> {
                    if (letter >= 0 && letter < ' ' || letter == 127) {
                        text.add(String.format(Locale.ROOT, "\\u%04x", letter));
                    } else {
                        text.add(letter);
                    }
                }
            }
        }
        text.add('"');
    }
}

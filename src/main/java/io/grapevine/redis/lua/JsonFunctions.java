package io.grapevine.redis.lua;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.Locale;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaUserdata;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code cjson}: {@code encode}, {@code decode}, {@code null}, and {@link JsonSettings}. */
final class JsonFunctions {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(JsonSettings.MAX_DEPTH).build())
            .build();

    /** Stands for null in tables, where nil would be no entry. */
    private static final LuaValue NULL = new LuaUserdata(JsonFunctions.class) {
        @Override
        public String tojstring() {
            return "userdata: NULL";
        }
    };

    private final ScriptLimits limits;
    private final JsonSettings settings = new JsonSettings();

    JsonFunctions(ScriptLimits limits) {
        this.limits = limits;
    }

    void addTo(LuaTable library) {
        library.set("encode", new LibraryFunction("encode", arguments -> {
            TextBuilder text = new TextBuilder(limits);
            write(arguments.any(1), text, 0);
            return text.text();
        }));
        library.set("decode", new LibraryFunction("decode", arguments -> decode(arguments.text(1))));
        LibraryFunction.add(library, "new", arguments -> {
            LuaTable other = new LuaTable();
            new JsonFunctions(limits).addTo(other);
            return other;
        });
        library.set("null", NULL);
        settings.addTo(library);
    }

    /** Another script begins. */
    void reset() {
        settings.reset();
    }

    // ---- reading

    private LuaValue decode(LuaString text) {
        limits.useString(text.length());
        byte[] bytes = LuaText.bytes(text);
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw new LuaError("Expected value but found T_END at character 1");
            }
            LuaValue value = read(parser, first);
            if (parser.nextToken() != null) {
                throw new LuaError("Expected the end but found another value");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new LuaError("the text is not JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new LuaError("the text is not JSON: " + e.getMessage());
        }
    }

    private LuaValue read(JsonParser parser, JsonToken token) throws IOException {
        limits.useValue();
        if (token.isStructStart() && parser.getParsingContext().getNestingDepth() > settings.decodingDepth()) {
            throw new LuaError("Found too many nested data structures (" + parser.getParsingContext().getNestingDepth() + ")");
        }
        return switch (token) {
            case START_OBJECT -> {
                LuaTable table = new LuaTable();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    LuaString name = LuaValue.valueOf(parser.currentName());
                    table.rawset(name, read(parser, parser.nextToken()));
                }
                yield table;
            }
            case START_ARRAY -> {
                LuaTable table = new LuaTable();
                int index = 0;
                for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                    table.rawset(++index, read(parser, next));
                }
                yield table;
            }
            case VALUE_STRING -> LuaValue.valueOf(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> LuaValue.valueOf(Double.parseDouble(parser.getText()));
            case VALUE_TRUE -> LuaValue.TRUE;
            case VALUE_FALSE -> LuaValue.FALSE;
            default -> NULL;
        };
    }

    // ---- writing

    private void write(LuaValue value, TextBuilder text, int depth) {
        limits.use(1);
        if (value == NULL || value.isnil()) {
            text.add("null");
        } else if (value.isboolean()) {
            text.add(value.tojstring());
        } else if (value instanceof LuaString string) {
            writeString(string, text);
        } else if (value.type() == LuaValue.TNUMBER) {
            double number = value.todouble();
            if (Double.isNaN(number) || Double.isInfinite(number)) {
                throw new LuaError("Cannot serialise number: must not be NaN or Inf");
            }
            text.add(settings.digits() == LuaText.DIGITS ? LuaText.number(number) : LuaText.general(number, settings.digits(), false));
        } else if (value instanceof LuaTable table) {
            if (depth == settings.encodingDepth()) {
                throw new LuaError("Cannot serialise, excessive depth (" + (depth + 1) + ")");
            }
            writeTable(table, text, depth + 1);
        } else {
            throw new LuaError("Cannot serialise " + value.typename() + ": type not supported");
        }
    }

    private void writeTable(LuaTable table, TextBuilder text, int depth) {
        int length = listLength(table);
        if (length > 0) {
            for (int i = 1; i <= length; i++) {
                text.add(i == 1 ? '[' : ',');
                write(table.rawget(i), text, depth);
            }
            text.add(']');
            return;
        }
        text.add('{');
        boolean first = true;
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            LuaString name = LuaText.of(entry.arg1());
            if (name == null) {
                throw new LuaError("Cannot serialise table: table key must be a number or string");
            }
            if (!first) {
                text.add(',');
            }
            first = false;
            writeString(name, text);
            text.add(':');
            write(entry.arg(2), text, depth);
        }
        text.add('}');
    }

    /** The highest index of a table that has only positive whole numbers as keys; 0 for all that become objects. */
    private int listLength(LuaTable table) {
        double highest = 0;
        int count = 0;
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            limits.use(1);
            LuaValue key = entry.arg1();
            if (key.type() != LuaValue.TNUMBER || key.todouble() < 1 || key.todouble() != Math.rint(key.todouble())) {
                return 0;
            }
            highest = Math.max(highest, key.todouble());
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
        for (byte letter : LuaText.bytes(string)) {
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

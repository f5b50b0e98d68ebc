package io.grapevine.redis.values;

import io.grapevine.types.DocumentNode;
import io.grapevine.types.JsonWriter;
import io.grapevine.types.jsonpath.JsonKind;
import java.util.List;

/** Writes JSON with spaces and line breaks. */
final class JsonLayout {

    static final JsonLayout PLAIN = new JsonLayout();

    private final byte[][] parts;

    /** What a client can choose. */
    enum Part {
        /** What stands at the beginning of a line for each level. */
        INDENT,
        /** What ends a line. */
        NEWLINE,
        /** What stands between a name and its value. */
        SPACE
    }

    private JsonLayout(byte[]... parts) {
        this.parts = parts;
    }

    JsonLayout with(Part part, byte[] text) {
        byte[][] changed = parts.length == 0 ? new byte[Part.values().length][0] : parts.clone();
        changed[part.ordinal()] = text;
        return new JsonLayout(changed);
    }

    private void write(JsonWriter out, Part part) {
        if (parts.length > 0) {
            out.raw(parts[part.ordinal()]);
        }
    }

    /** Begins an item of an array or an object. */
    void item(JsonWriter out, int level) {
        write(out, Part.NEWLINE);
        for (int i = 0; i < level && parts.length > 0 && parts[Part.INDENT.ordinal()].length > 0; i++) {
            write(out, Part.INDENT);
        }
    }

    void name(JsonWriter out, byte[] name, int level) {
        item(out, level);
        out.string(name);
        out.add(':');
        write(out, Part.SPACE);
    }

    /** Ends an array or an object that has items. Each of them has a comma behind it. */
    void end(JsonWriter out, char end, int level) {
        out.dropComma();
        item(out, level);
        out.add(end);
    }

    void array(JsonWriter out, List<DocumentNode> nodes, int level) {
        out.add('[');
        for (DocumentNode node : nodes) {
            item(out, level + 1);
            write(out, node, level + 1);
            out.add(',');
        }
        close(out, ']', nodes.isEmpty(), level);
    }

    void close(JsonWriter out, char end, boolean isEmpty, int level) {
        if (isEmpty) {
            out.add(end);
        } else {
            end(out, end, level);
        }
    }

    void write(JsonWriter out, DocumentNode node, int level) {
        if (this == PLAIN || node.size() == 0) {
            node.writeTo(out);
            return;
        }
        out.countValue();
        if (node.kind() == JsonKind.ARRAY) {
            array(out, node.children(), level);
        } else {
            out.add('{');
            for (DocumentNode member : node.children()) {
                name(out, member.memberName(), level + 1);
                write(out, member, level + 1);
                out.add(',');
            }
            end(out, '}', level);
        }
    }
}

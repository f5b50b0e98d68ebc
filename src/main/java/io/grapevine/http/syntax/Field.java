package io.grapevine.http.syntax;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A name and its value, from a query, a form or a JSON object. */
public record Field(String name, String value) {

    /** Only so much of a form is examined, because each of its fields takes many times the memory of its text. */
    private static final int MAX_FORM_BYTES = 8_192;
    private static final int MAX_JSON_FIELDS = 1_024;

    /** The fields of a body that is a form, or the top-level fields of a JSON object that are not null. */
    public static List<Field> allOf(byte[] sent) {
        byte[] body = JsonText.withoutByteOrderMark(sent);
        String start = new String(body, 0, Math.min(body.length, MAX_FORM_BYTES), StandardCharsets.ISO_8859_1).strip();
        return start.startsWith("{") ? ofJson(body) : new Query(start).fields();
    }

    private static List<Field> ofJson(byte[] body) {
        List<Field> fields = new ArrayList<>();
        try (JsonParser parser = JsonText.parser(body, 0, body.length)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME && fields.size() < MAX_JSON_FIELDS) {
                String name = parser.currentName();
                if (parser.nextToken() != JsonToken.VALUE_NULL) {
                    fields.add(new Field(name, parser.getText()));
                    parser.skipChildren();
                }
            }
            return fields;
        } catch (IOException e) {
            // The fields before the error still show what the client meant.
            return fields;
        }
    }
}

package io.grapevine.tools.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A JSON value that a node sent. A field that is missing reads as null does: as an empty text, 0, and no items. */
final class Json {

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final Json NULL = new Json("", List.of(), Map.of(), true);

    /** The value of a text, number or boolean; of an object its JSON. */
    private final String text;
    private final List<Json> items;
    private final Map<String, Json> fields;
    private final boolean isNull;

    private Json(String text, List<Json> items, Map<String, Json> fields, boolean isNull) {
        this.text = text;
        this.items = items;
        this.fields = fields;
        this.isNull = isNull;
    }

    static Json parse(String document) throws IOException {
        try (JsonParser parser = FACTORY.createParser(document)) {
            parser.nextToken();
            return read(parser, document);
        }
    }

    private static Json read(JsonParser parser, String document) throws IOException {
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> {
                int from = (int) parser.currentTokenLocation().getCharOffset();
                Map<String, Json> fields = new LinkedHashMap<>();
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    String name = parser.currentName();
                    parser.nextToken();
                    fields.put(name, read(parser, document));
                }
                int to = (int) parser.currentLocation().getCharOffset();
                yield new Json(document.substring(from, to), List.of(), fields, false);
            }
            case START_ARRAY -> {
                List<Json> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(read(parser, document));
                }
                yield new Json("", items, Map.of(), false);
            }
            case null -> throw new IOException("the document is not complete");
            case VALUE_NULL -> NULL;
            default -> new Json(parser.getText(), List.of(), Map.of(), false);
        };
    }

    /** Writes a text as a JSON string. */
    static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    Json get(String field) {
        return fields.getOrDefault(field, NULL);
    }

    List<Json> items() {
        return items;
    }

    /** The items of an array of texts. */
    List<String> texts(String field) {
        return get(field).items.stream().map(Json::text).toList();
    }

    boolean isNull() {
        return isNull;
    }

    String text(String field) {
        return get(field).text;
    }

    String text() {
        return text;
    }

    boolean isTrue(String field) {
        return text(field).equals("true");
    }

    double number(String field) {
        String number = text(field);
        return number.isEmpty() ? 0 : Double.parseDouble(number);
    }

    long whole(String field) {
        return Math.round(number(field));
    }
}

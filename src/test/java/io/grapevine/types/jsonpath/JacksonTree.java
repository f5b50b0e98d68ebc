package io.grapevine.types.jsonpath;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Trees of Jackson. It counts what is read of them. */
final class JacksonTree implements JsonTree<JsonNode> {

    int reads;

    @Override
    public JsonKind kind(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> JsonKind.OBJECT;
            case ARRAY -> JsonKind.ARRAY;
            case STRING -> JsonKind.TEXT;
            case NUMBER -> JsonKind.NUMBER;
            case BOOLEAN -> node.booleanValue() ? JsonKind.TRUE : JsonKind.FALSE;
            case NULL -> JsonKind.NULL;
            default -> throw new IllegalArgumentException(node.toString());
        };
    }

    @Override
    public int size(JsonNode node) {
        return node.size();
    }

    @Override
    public @Nullable JsonNode field(JsonNode object, String name) {
        reads++;
        return object.get(name);
    }

    @Override
    public Iterator<Map.Entry<String, JsonNode>> fields(JsonNode object) {
        reads += object.size();
        return object.properties().iterator();
    }

    @Override
    public JsonNode element(JsonNode array, int index) {
        reads++;
        return array.get(index);
    }

    @Override
    public String text(JsonNode text) {
        return text.textValue();
    }

    @Override
    public BigDecimal number(JsonNode number) {
        return number.decimalValue();
    }
}

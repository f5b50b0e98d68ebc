package io.grapevine.ops.admin;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Converts between lists and the JSON arrays of requests and replies. */
final class JsonLists {

    private JsonLists() {}

    static JsonArray of(List<String> texts) {
        return new JsonArray(new ArrayList<>(texts));
    }

    static <T> JsonArray of(List<T> items, Function<T, JsonObject> toJson) {
        return new JsonArray(new ArrayList<>(items.stream().map(toJson).toList()));
    }

    /** Empty if the field is missing. */
    static List<String> texts(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream().map(String::valueOf).toList();
    }

    /** Empty if the field is missing. */
    static <T> List<T> items(JsonObject json, String field, Function<JsonObject, T> fromJson) {
        JsonArray array = json.getJsonArray(field, new JsonArray());
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).map(fromJson).toList();
    }
}

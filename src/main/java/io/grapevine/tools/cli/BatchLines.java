package io.grapevine.tools.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.grapevine.base.TextEncoding;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Turns the input of {@code put --batch} into the items of batch requests. Each line is one JSON object. */
final class BatchLines {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();
    /** These only describe a listed entry. */
    private static final Set<String> LISTED_FIELDS = Set.of("encodedKey", "size", "type", "etag", "status");
    /** A node treats the text of such a value like the value itself. */
    private static final Set<String> TEXT_TYPES = Set.of("counter", "document");

    private static final String ONE_OBJECT = "; allowed: one object on each line, as 'jq -c' prints them";

    private final Map<String, String> defaults;
    private final boolean hasTtlOption;
    private int lineNumber;

    /**
     * @param defaults the fields for lines that lack them
     * @param hasTtlOption whether the user has chosen a TTL for entries without one
     */
    BatchLines(Map<String, String> defaults, boolean hasTtlOption) {
        this.defaults = defaults;
        this.hasTtlOption = hasTtlOption;
    }

    List<Batches.Item> parse(byte[] input) {
        String text;
        try {
            text = TextEncoding.decode(input);
        } catch (CharacterCodingException e) {
            throw new CommandFailure(ExitStatus.USAGE, "--batch: the input is neither UTF-8 nor UTF-16");
        }
        List<Batches.Item> items = new ArrayList<>();
        for (String line : text.lines().map(TextEncoding::trim).toList()) {
            lineNumber++;
            if (!line.isEmpty()) {
                items.add(new Batches.Item("line " + lineNumber, item(fields(line))));
            }
        }
        return items;
    }

    private Map<String, @Nullable String> fields(String line) {
        Map<String, @Nullable String> fields = new LinkedHashMap<>();
        try (JsonParser json = FACTORY.createParser(line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw invalid("is not a JSON object" + ONE_OBJECT);
            }
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                JsonToken token = json.nextToken();
                if (fields.containsKey(name)) {
                    throw invalid("has the field " + name + " twice");
                } else if (token.isStructStart()) {
                    throw invalid(
                            "has an array or object as " + name + "; allowed: a string, also if its text is JSON");
                } else if (!StandardCharsets.UTF_8.newEncoder().canEncode(json.getText())) {
                    throw invalid("has half of a surrogate pair in " + name + "; allowed: Unicode text");
                }
                fields.put(name, token == JsonToken.VALUE_NULL ? null : json.getText());
            }
            // An editor leaves commas behind when it turns an array into lines.
            if (!line.substring((int) json.currentLocation().getCharOffset()).matches("\\s*,?")) {
                throw invalid("goes on after its object" + ONE_OBJECT);
            }
        } catch (JsonParseException e) {
            throw invalid("is not JSON near column " + e.getLocation().getColumnNr() + ONE_OBJECT);
        } catch (IOException e) {
            throw invalid("is not JSON" + ONE_OBJECT);
        }
        return fields;
    }

    private String item(Map<String, @Nullable String> given) {
        String type = given.get("type");
        if (type != null && !TEXT_TYPES.contains(type)) {
            throw invalid("has the type " + type + "; allowed: plain values, counters and documents."
                    + " 'grapevine backup' and 'grapevine restore' copy all types");
        } else if (given.get("key") == null || given.get("value") == null && given.get("base64") == null) {
            throw invalid("needs the strings key, and value or base64");
        }
        Map<String, String> fields = new LinkedHashMap<>(defaults);
        given.forEach((name, text) -> {
            if (text != null && !LISTED_FIELDS.contains(name)) {
                fields.put(name, text);
            }
        });
        String ttl = given.get("ttl");
        if (ttl == null && given.containsKey("ttl") && !hasTtlOption) {
            fields.put("ttl", "none");
        } else if (ttl != null && ttl.matches(given.containsKey("etag") ? "0(\\.0+)?" : "0\\.000")) {
            // A listing rounds down. Any other 0 may be meant as "never", so the node refuses it.
            fields.put("ttl", "1ms");
        }
        StringJoiner json = new StringJoiner(",", "{", "}");
        fields.forEach((name, text) -> json.add(Json.quote(name) + ":" + Json.quote(text)));
        return json.toString();
    }

    private CommandFailure invalid(String problem) {
        return new CommandFailure(
                ExitStatus.USAGE, "--batch: line " + lineNumber + " " + problem + ". Nothing was written");
    }
}

package io.grapevine.types;

import static io.grapevine.types.RandomJson.json;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.base.Origin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares documents and their reader with Jackson: random texts, damaged ones, and random changes. */
final class DocumentValueLaws {

    private static final int SEEDS = 500;
    private static final JsonMapper JACKSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private long clock = 1L << 40;

    private Write write() {
        return new Write(new Origin(0, 1), ++clock, true);
    }

    private static String text(DocumentValue document) {
        return new String(requireNonNull(document.root()).json(), StandardCharsets.UTF_8);
    }

    @Test
    void keepsTextsAsTheyAre() {
        SplittableRandom random = new SplittableRandom(1);
        for (int seed = 0; seed < SEEDS; seed++) {
            String text = new RandomJson(random).text(4);
            assertThat(text(DocumentValue.EMPTY.set(write(), json(text)))).isEqualTo(text);
            assertThat(text(DocumentValue.EMPTY.set(write(), json(text)).copy(write()))).isEqualTo(text);
        }
    }

    @Test
    void refusesWhatJacksonRefuses() {
        SplittableRandom random = new SplittableRandom(2);
        int valid = 0;
        for (int seed = 0; seed < 40 * SEEDS; seed++) {
            byte[] text = new RandomJson(random).text(2).getBytes(StandardCharsets.UTF_8);
            text[random.nextInt(text.length)] = random.nextBoolean() ? (byte) random.nextInt() : (byte) "{}[],:\"\\0-.eEu \n\t".charAt(random.nextInt(17));
            if (text[0] == 0 || text.length > 1 && text[1] == 0) {
                // UTF-16 to Jackson.
                continue;
            }
            JsonNode expected = null;
            try {
                JsonNode read = JACKSON.readTree(text);
                expected = read.isMissingNode() ? null : read;
            } catch (IOException e) {
                // Not JSON.
            } catch (NumberFormatException e) {
                // JSON, with a number that Jackson cannot hold.
                continue;
            }
            try {
                DocumentValue read = DocumentValue.EMPTY.set(write(), Json.read(text));
                if (expected != null) {
                    assertThat(JACKSON.readTree(text(read)).toString()).as(new String(text, StandardCharsets.UTF_8)).isEqualTo(expected.toString());
                    valid++;
                }
            } catch (InvalidJsonException | JsonProcessingException e) {
                assertThat(expected).as("%s: %s", new String(text, StandardCharsets.UTF_8), e.getMessage()).isNull();
            }
        }
        assertThat(valid).isGreaterThan(1_000);
    }

    @Test
    void changesAreThoseOfAnOrdinaryTree() throws JsonProcessingException {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            RandomJson texts = new RandomJson(random);
            DocumentValue document = DocumentValue.EMPTY.set(write(), json("{\"a\":" + texts.text(3) + ",\"b\":" + texts.text(3) + "}"));
            JsonNode model = JACKSON.readTree(text(document));
            for (int step = 0; step < 20; step++) {
                DocumentNode node = requireNonNull(document.root());
                JsonNode same = model;
                while (node.size() > 0 && random.nextInt(3) > 0) {
                    int index = random.nextInt(node.size());
                    DocumentNode child = node.children().get(index);
                    same = same instanceof ObjectNode object ? object.path(JACKSON.readTree(name(child)).asText()) : same.path(index);
                    node = child;
                }
                document = change(document, node, same, texts, random);
                assertThat(JACKSON.readTree(text(document)).toString()).as("seed %d, step %d", seed, step).isEqualTo(model.toString());
            }
        }
    }

    private static String name(DocumentNode member) {
        JsonWriter out = new JsonWriter(16);
        out.jsonString(member.memberName());
        return new String(out.bytes(), StandardCharsets.UTF_8);
    }

    private DocumentValue change(DocumentValue document, DocumentNode node, JsonNode same, RandomJson texts, SplittableRandom random) throws JsonProcessingException {
        String text = texts.text(2);
        if (same instanceof ArrayNode array) {
            int index = random.nextInt(array.size() + 1);
            if (index < array.size() && random.nextBoolean()) {
                array.remove(index);
                return document.remove(write(), requireNonNull(node.element(index)));
            }
            array.insert(index, JACKSON.readTree(text));
            array.insert(index + 1, 7);
            return document.insert(write(), node, index, List.of(json(text), json("7")));
        } else if (same instanceof ObjectNode object) {
            String name = texts.name();
            String plain = JACKSON.readTree("\"" + name + "\"").asText();
            DocumentNode member = node.member(plain.getBytes(StandardCharsets.UTF_8));
            assertThat(member != null).isEqualTo(object.has(plain));
            if (member != null && random.nextBoolean()) {
                if (member.number() != null) {
                    DocumentValue sum = document.add(write(), member, requireNonNull(member.number()));
                    assertThat(requireNonNull(sum.now(member)).number()).isEqualByComparingTo(
                            requireNonNull(member.number()).add(member.number()));
                    object.set(plain, JACKSON.readTree(new String(requireNonNull(sum.now(member)).text(), StandardCharsets.UTF_8)));
                    return sum;
                }
                object.remove(plain);
                return document.remove(write(), member);
            }
            object.set(plain, JACKSON.readTree(text));
            return document.set(write(), node, plain.getBytes(StandardCharsets.UTF_8), json(text));
        }
        return document;
    }
}

package io.grapevine.types.jsonpath;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;

/** A fuzzing target: a path in either syntax is refused, or its first match is the first of all its matches. */
public final class JsonPathFuzzer {

    private static final JsonMapper JSON = new JsonMapper();
    private static final String DOCUMENT = """
            {"a":[{"b":1,"c":"aaaaaaaaaaaaaaaaaaaaaaaab"},{"b":2.5,"c":"(a*)*"},[[null,true]],"🍇"],"b":{"a":{"b":0}}}
            """;

    private JsonPathFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        String text = new String(input, UTF_8);
        JsonNode root = JSON.readTree(DOCUMENT);
        JacksonTree tree = new JacksonTree();
        for (boolean isStrict : List.of(true, false)) {
            try {
                JsonPath path = isStrict ? JsonPath.parse(text) : JsonPath.parseForRedis(text);
                List<JsonNode> found = path.nodes(tree, root, path.isSingular() ? 1 : 10_000);
                assertThat(path.first(tree, root)).isSameAs(found.isEmpty() ? null : found.get(0));
            } catch (JsonPathException refused) {
                assertThat(refused.getMessage()).hasSizeBetween(1, 1_000).doesNotContain("more than 1 values");
            }
        }
    }

    public static List<byte[]> seeds() {
        return """
                $.a[0]['b']
                $..*[0,-1,1:3:2,::-1,"\\u0062"]
                $.a[?(@.b>=1.5e0&&!(@.c=='x')||@.b<2)].c
                $..[?count(@..*)>1&&length(value(@.c))!=3]
                $[?@[?@==$.b.a.b]]
                $.a[?match(@.c,'((a|b){1,3}){2}[^c-e]*\\\\p{L}+.?')]
                $.a[?search(@.c,$.a[1].c)]
                $.a[?(@.c=~"(?i)^(?:(){2}){3,}\\\\w+$")]
                .b.a["b"]
                a.[2][0]
                """.lines().map(line -> line.getBytes(UTF_8)).toList();
    }
}

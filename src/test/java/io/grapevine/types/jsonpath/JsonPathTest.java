package io.grapevine.types.jsonpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.grapevine.testkit.Slow;
import io.vertx.core.json.jackson.DatabindCodec;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Tests paths as clients write them, and their limits. {@link ComplianceTest} has all of RFC 9535. */
final class JsonPathTest {

    private static final String SHOP = """
            {"shop": {"name": "Büro", "in-stock": true, "books": [
              {"title": "Sayings", "price": 8.95, "tags": ["old"]},
              {"title": "Sword", "price": 12.99, "tags": []},
              {"title": "Moby", "price": 8.99, "isbn": "0-553"}]},
             "rate": 9.0, "a b": {"it's": null}}""";

    private final JacksonTree tree = new JacksonTree();
    private final JsonNode shop = DatabindCodec.mapper().readTree(SHOP);

    JsonPathTest() throws Exception {}

    private String found(JsonPath path) throws JsonPathException {
        return path.all(tree, shop, 100).stream().map(match -> match.node().toString()).collect(Collectors.joining(" "));
    }

    private static String refusal(ThrowingCallable action) {
        return Objects.requireNonNull(catchThrowableOfType(JsonPathException.class, action).getMessage());
    }

    @Test
    void findsValues() throws JsonPathException {
        String cases = """
                $.shop.name => "Büro"
                $['a b']["it's"] => null
                $.shop.books[-1].price => 8.99
                $.shop.books[::-2].title => "Moby" "Sayings"
                $..price => 8.95 12.99 8.99
                $.shop.books[?@.price < $.rate].title => "Sayings" "Moby"
                $.shop.books[?@.isbn || @.price > 1e1]['title', 'isbn'] => "Sword" "Moby" "0-553"
                $.shop.books[?count(@.tags[*]) == 0].title => "Sword" "Moby"
                $.shop.books[?length(@.title) <= 5 && !(@.tags == $.nothing)].title => "Sword"
                $.shop.books[?match(@.title, 'S[a-w]+(s|d)')].price => 12.99
                $.shop.books[?search(@.isbn, '[0-9]{3}$')].price => 8.99
                $.shop.books[?search(@.title, '(?i)^[SM]\\\\P{Lu}+Y')].price => 8.95 8.99
                $.nothing.there => nothing
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ", 2);
            assertThat(found(JsonPath.parse(parts[0]))).as(parts[0]).isEqualTo(parts[1].replace("nothing", ""));
        }
    }

    @Test
    void readsPathsOfRedisClients() throws JsonPathException {
        String cases = """
                .shop.in-stock => true
                shop.in-stock => true
                ["shop"]['name'] => "Büro"
                shop["books"][0].price => 8.95
                ..isbn => "0-553"
                $.shop.in-stock => true
                $.shop.[ "name" ] => "Büro"
                $.shop.books[?(@.["title"]=~"^(?i)s")].price => refused
                $.shop.books[?(@.["title"] =~ "(?i)^s")].price => 8.95 12.99
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ", 2);
            if (parts[1].equals("refused")) {
                refusal(() -> JsonPath.parseForRedis(parts[0]));
                continue;
            }
            JsonPath path = JsonPath.parseForRedis(parts[0]);
            assertThat(found(path)).as(parts[0]).isEqualTo(parts[1]);
            assertThat(path.isOldSpelling()).as(parts[0]).isEqualTo(!parts[0].startsWith("$"));
        }
        assertThat(JsonPath.parseForRedis(".").first(tree, shop)).isSameAs(shop);
        assertThat(JsonPath.parseForRedis("$").first(tree, shop)).isSameAs(shop);
    }

    @Test
    void takesTheFiltersThatRedisDoes() throws JsonPathException {
        String cases = """
                $ .shop .name => "Büro"
                $ ["rate"] => 9.0
                $.shop.books[?(@.tags[*]=="old")].title => "Sayings"
                $.shop.books[?("old"==@.tags.*)].title => "Sayings"
                $.shop.books[?(@.tags[*]!="old")].title => nothing
                $.shop[?(@..price>12)][0].title => "Sayings"
                $.shop.books[?(@.*=~"553")].title => "Moby"
                $.shop.books[?(@.isbn=~"^\\d-\\d+$")].title => "Moby"
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ", 2);
            assertThat(found(JsonPath.parseForRedis(parts[0]))).as(parts[0]).isEqualTo(parts[1].replace("nothing", ""));
        }
    }

    @Test
    void matchesAsJavaDoes() throws JsonPathException {
        List<String> texts = List.of("", "Ann 1", "bob", "a@b.org", "x-y_z", "é 7\t", "a/b", "bobby");
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        for (String expression : List.of("\\d", "^\\D+$", "^\\w+@", "\\W", "\\s", "^\\S*$", "\\bbob\\b", "bob\\B", "(?:Ann|Eve) ", "(?<name>b)o", "A.*?1",
                "b+?y", "bb??y",
                "b{1,2}?y", "a\\@b", "a\\/b", "^[\\w.-]+$", "[^\\d\\s]{5}", "[\\W\\d]$", "[\\w-.]{5}", "\\x41", "\\u00e9", "\\Abob\\z")) {
            JsonPath path = JsonPath.parseForRedis("$[?(@=~" + JsonNodeFactory.instance.textNode(expression) + ")]");
            assertThat(path.nodes(tree, array, 100).stream().map(JsonNode::asText).toList()).as(expression).isNotEmpty()
                    .isEqualTo(texts.stream().filter(Pattern.compile(expression, Pattern.UNICODE_CHARACTER_CLASS).asPredicate()).toList());
        }
        assertThat(refusal(() -> JsonPath.parseForRedis("$[?(@=~'a(?=b)')]"))).contains("no look-ahead");
        assertThat(refusal(() -> JsonPath.parseForRedis("$[?(@=~'(a)\\1')]"))).contains("cannot refer to its groups");
    }

    @Test
    void saysWhereAPathIsWrong() {
        String cases = """
                shop => expected '$', at character 1 of the path
                $.shop books => expected '.', '[' or the end, at character 7 of the path
                $.a['b => a ' is missing, at character 7 of the path
                $.a[0 => expected ',' or ']', at character 6 of the path
                $[?@.* == 1] => expected a query that can find only one value, at character 4 of the path
                $[?size(@) == 1] => expected length, count, value, match or search, at character 4 of the path
                $[?match(@, 'a(')] => the regular expression cannot be read at its character 3: a ')' is missing, at character 13 of the path
                $[?match(@, '\\\\q')] => the regular expression cannot be read at its character 1: there is no '\\q', at character 13 of the path
                $[?match(@, '((a{99}){99}){99}')] => the regular expression is too large, at character 13 of the path
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ", 2);
            assertThat(refusal(() -> JsonPath.parse(parts[0]))).isEqualTo(parts[1]);
        }
        assertThat(refusal(() -> JsonPath.parse("$" + ".a".repeat(JsonPath.MAX_LENGTH)))).contains("longer than 16384");
        assertThat(refusal(() -> JsonPath.parse("$" + "[0]".repeat(2_000)))).contains("more than 500 levels");
        assertThat(refusal(() -> JsonPath.parse("$[?" + "(".repeat(5_000)))).contains("nested more than 50");
    }

    /** A command that sets a field needs to know whether and where it can add one. */
    @Test
    void namesTheFieldAtTheEnd() throws JsonPathException {
        JsonPath path = JsonPath.parse("$.shop.books[0]['isbn']");
        assertThat(path.isSingular()).isTrue();
        assertThat(path.lastName()).isEqualTo("isbn");
        assertThat(found(path.parent())).contains("Sayings");
        assertThat(path.parent().lastName()).isNull();
        assertThat(JsonPath.parse("$").lastName()).isNull();
        assertThat(JsonPath.parse("$..a").lastName()).isNull();
        assertThat(JsonPath.parse("$[0, 1].a").isSingular()).isFalse();
        assertThat(Step.normalized(JsonPath.parse("$['a b'].*").all(tree, shop, 1).get(0).steps())).isEqualTo("$['a b']['it\\'s']");
    }

    @Test
    @Slow
    void looksOnlyAtWhatItNeeds() throws JsonPathException {
        ArrayNode many = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < 2_000; i++) {
            many.addObject().put("a", i);
        }
        assertThat(JsonPath.parse("$[1000].a").first(tree, many)).hasToString("1000");
        assertThat(tree.reads).isEqualTo(2);
        assertThat(JsonPath.parse("$..a").first(tree, many)).hasToString("0");
        assertThat(tree.reads).isLessThan(10);
        assertThat(refusal(() -> JsonPath.parse("$..a").all(tree, many, 1_999))).isEqualTo("the path finds more than 1999 values");
        assertThat(refusal(() -> JsonPath.parse("$[?$[?@.a == 1.5]]").first(tree, many))).contains("more than 5000000 values");
        tree.reads = 0;
        assertThat(JsonPath.parse("$[?count($[?@.a == 1.5]) > 0]").first(tree, many)).isNull();
        assertThat(JsonPath.parse("$[?" + "@.a == -1 || ".repeat(100) + "@.a == $[1999].a].a").first(tree, many)).hasToString("1999");
        assertThat(tree.reads).isLessThan(20_000);
    }

    /** An engine that tries one way after the other would take years. */
    @Test
    void matchesInLinearTime() throws JsonPathException {
        JsonNode text = JsonNodeFactory.instance.arrayNode().add("a".repeat(20_000));
        assertThat(JsonPath.parse("$[?match(@, '(a*)*(a|a)*(a?){50}b')]").first(tree, text)).isNull();
        assertThat(JsonPath.parse("$[?match(@, '((a*)+){3,}')]").first(tree, text)).isNotNull();
    }

    @Test
    void endsBeforeTheStackDoes() throws Exception {
        JsonNode deep = JsonNodeFactory.instance.textNode("end");
        for (int i = 0; i < 5_000; i++) {
            deep = JsonNodeFactory.instance.arrayNode().add(deep);
        }
        JsonNode root = deep;
        assertThat(refusal(() -> JsonPath.parse("$..a").first(tree, root))).isEqualTo("the path leads more than 500 levels deep");
        assertThat(refusal(() -> JsonPath.parse("$[?$..[?$..[?$..a]]]").first(tree, root))).isEqualTo("the path leads more than 500 levels deep");
        assertThat(refusal(() -> JsonPath.parse("$[?@ == $[0]]").first(tree, root))).isEqualTo("the path leads more than 500 levels deep");
    }
}

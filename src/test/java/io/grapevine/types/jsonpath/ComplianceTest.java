package io.grapevine.types.jsonpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs the public tests of RFC 9535, which are at github.com/jsonpath-standard/jsonpath-compliance-test-suite. {@code -Dgrapevine.jsonpath.tests} names the folder
 * with their {@code cts.json}; without it, nothing is tested.
 */
final class ComplianceTest {

    private static final String FOLDER = System.getProperty("grapevine.jsonpath.tests", "");
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    @Test
    void passesThePublicTests() throws Exception {
        assumeTrue(!FOLDER.isEmpty(), "-Dgrapevine.jsonpath.tests names no folder");
        JsonNode tests = JSON.readTree(Path.of(FOLDER, "cts.json").toFile()).get("tests");
        assertThat(tests.size()).isGreaterThan(700);
        List<String> failures = new ArrayList<>();
        for (JsonNode test : tests) {
            String failure = failure(test);
            if (!failure.isEmpty()) {
                failures.add(test.get("name") + " " + test.get("selector") + ": " + failure);
            }
        }
        assertThat(failures).isEmpty();
    }

    /** Says what is wrong; empty if nothing is. */
    private static String failure(JsonNode test) {
        JsonNode nodes = JSON.createArrayNode();
        JsonNode paths = JSON.createArrayNode();
        try {
            JsonPath path = JsonPath.parse(test.get("selector").textValue());
            if (test.path("invalid_selector").booleanValue()) {
                return "is accepted";
            }
            List<Match<JsonNode>> matches = path.all(new JacksonTree(), test.get("document"), 1_000);
            nodes = JSON.valueToTree(matches.stream().map(Match::node).toList());
            paths = JSON.valueToTree(matches.stream().map(match -> Step.normalized(match.steps())).toList());
        } catch (JsonPathException e) {
            return test.path("invalid_selector").booleanValue() ? "" : e.toString();
        }
        return isOneOf(nodes, test, "result") && isOneOf(paths, test, "result_paths") ? "" : "finds " + nodes + " at " + paths;
    }

    /** A test has one result, or several of which each is right. */
    private static boolean isOneOf(JsonNode found, JsonNode test, String field) {
        JsonNode several = test.get(field.equals("result") ? "results" : "results_paths");
        if (several == null) {
            return found.equals(test.get(field));
        }
        boolean isThere = false;
        for (JsonNode one : several) {
            isThere |= one.equals(found);
        }
        return isThere;
    }
}

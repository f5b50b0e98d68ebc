package io.grapevine.types;

import static io.grapevine.types.RandomJson.json;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.grapevine.base.Origin;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Says what stays of a document when two nodes change it at the same moment, and what a change of a large one costs. */
final class DocumentValueTest {

    private static final Origin ONE = new Origin(0, 1);
    private static final Origin OTHER = new Origin(0, 2);

    private long clock = 1L << 40;
    private final DocumentValue start = DocumentValue.EMPTY.set(by(ONE), json("{\"z\":1.10,\"a\":{\"b\":2,\"c\":{\"d\":[1,2,3]}},\"e\":\"x\"}"));

    private Write by(Origin origin) {
        return new Write(origin, ++clock, true);
    }

    /** By names and indexes, as in {@code a.c.d.0}. */
    private static DocumentNode at(DocumentValue document, String path) {
        DocumentNode node = document.root();
        for (String part : path.isEmpty() ? new String[0] : path.split("\\.")) {
            DocumentNode parent = requireNonNull(node);
            node = parent.kind() == JsonKind.ARRAY ? parent.element(Integer.parseInt(part)) : parent.member(utf8(part));
        }
        return Objects.requireNonNull(node, path);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(@Nullable TypedValue document) {
        return new String(requireNonNull(((DocumentValue) requireNonNull(document)).root()).json(), StandardCharsets.UTF_8);
    }

    private void assertMerged(DocumentValue one, DocumentValue other, String expected) throws InvalidValueException {
        assertThat(text(one.join(other))).isEqualTo(expected);
        assertThat(text(other.join(one))).isEqualTo(expected);
        DocumentValue next = ((DocumentValue) one.join(other)).merge(by(ONE), null, json("{}"));
        assertThat(text(next)).as("after the next write").isEqualTo(expected);
        assertThat(TypedValue.decode(TypedValue.Type.DOCUMENT, next.encode(), 0).encode()).isEqualTo(next.encode());
    }

    @Test
    void differentFieldsBothStayAtAnyDepth() throws InvalidValueException {
        assertMerged(start.set(by(ONE), at(start, "z"), json("5")), start.set(by(OTHER), at(start, "a.c"), utf8("new"), json("[]")),
                "{\"z\":5,\"a\":{\"b\":2,\"c\":{\"d\":[1,2,3],\"new\":[]}},\"e\":\"x\"}");
    }

    @Test
    void elementsOfBothStay() {
        DocumentNode array = at(start, "a.c.d");
        TypedValue both = start.insert(by(ONE), array, 3, List.of(json("4"), json("5"))).join(start.insert(by(OTHER), array, 3, List.of(json("6"), json("7"))));
        List<String> elements = at((DocumentValue) both, "a.c.d").children().stream().map(element -> new String(element.text(), StandardCharsets.UTF_8)).toList();
        assertThat(elements).hasSize(7).startsWith("1", "2", "3").containsSubsequence("4", "5").containsSubsequence("6", "7");
    }

    @Test
    void theLaterValueWinsAndSumsAddUp() throws InvalidValueException {
        assertMerged(start.set(by(ONE), at(start, "e"), json("1")), start.set(by(OTHER), at(start, "e"), json("2")), text(start).replace("\"x\"", "2"));
        assertMerged(start.add(by(ONE), at(start, "z"), new BigDecimal("0.1")), start.add(by(OTHER), at(start, "z"), BigDecimal.TEN), text(start).replace("1.10", "11.2"));
        DocumentValue added = start.add(by(ONE), at(start, "z"), BigDecimal.ONE);
        assertMerged(added.set(by(ONE), at(added, "z"), json("7")), added.add(by(OTHER), at(added, "z"), BigDecimal.ONE), text(start).replace("1.10", "7"));
    }

    @Test
    void aRemovedFieldThatIsChangedElsewhereStays() throws InvalidValueException {
        assertMerged(start.remove(by(ONE), at(start, "e")), start.set(by(OTHER), at(start, "e"), json("2")), text(start).replace("\"x\"", "2"));
        assertMerged(start.remove(by(ONE), at(start, "a")), start.set(by(OTHER), at(start, "a.b"), json("3")), "{\"z\":1.10,\"e\":\"x\"}");
    }

    @Test
    void anObjectThatIsReplacedTakesItsMembersWithIt() throws InvalidValueException {
        assertMerged(start.set(by(ONE), at(start, "a"), json("{\"n\":1}")), start.set(by(OTHER), at(start, "a.b"), json("3")), "{\"z\":1.10,\"a\":{\"n\":1},\"e\":\"x\"}");
        assertMerged(start.set(by(ONE), json("{\"n\":1}")), start.set(by(OTHER), at(start, "a.c.d.1"), json("3")), "{\"n\":1}");
    }

    @Test
    void whatIsAddedToAClearedObjectStays() throws InvalidValueException {
        assertMerged(start.clear(by(ONE), at(start, "a")), start.set(by(OTHER), at(start, "a"), utf8("n"), json("3")), "{\"z\":1.10,\"a\":{\"n\":3},\"e\":\"x\"}");
    }

    @Test
    void patchesThatMakeTheSameObjectBothStay() throws InvalidValueException {
        assertMerged(start.merge(by(ONE), null, json("{\"p\":{\"q\":{\"r\":1}}}")), start.merge(by(OTHER), null, json("{\"p\":{\"q\":{\"s\":2}},\"e\":null}")),
                "{\"z\":1.10,\"a\":{\"b\":2,\"c\":{\"d\":[1,2,3]}},\"p\":{\"q\":{\"r\":1,\"s\":2}}}");
        assertMerged(DocumentValue.EMPTY.merge(by(ONE), null, json("{\"r\":1}")), DocumentValue.EMPTY.merge(by(OTHER), null, json("{\"s\":2}")), "{\"r\":1,\"s\":2}");
    }

    /** What another node adds to an object while that is removed can be seen by nobody, and must not pile up. */
    @Test
    void nothingIsLeftOfWhatWasRemoved() {
        DocumentValue document = start;
        for (int i = 0; i < 50; i++) {
            DocumentValue other = document.set(by(OTHER), at(document, "a"), utf8("n" + i), json("{\"m\":[" + i + "]}"));
            document = (DocumentValue) document.set(by(ONE), at(document, "a"), json("{\"i\":" + i + "}")).join(other);
        }
        document = document.set(by(ONE), at(document, "z"), json("0"));
        assertThat(text(document)).isEqualTo("{\"z\":0,\"a\":{\"i\":49},\"e\":\"x\"}");
        assertThat(document.size()).isEqualTo(5);
    }

    @Test
    void aChangeCostsWhatItChanges() {
        StringBuilder text = new StringBuilder("{\"items\":[0");
        for (int i = 1; i < 20_000; i++) {
            text.append(",{\"n\":").append(i).append('}');
        }
        DocumentValue large = DocumentValue.EMPTY.set(by(ONE), json(text + "]}"));
        large.prepare();
        DocumentValue changed = large.set(by(ONE), at(large, "items.10000.n"), json("-1"));
        byte[] changes = requireNonNull(changed.changesSince(large, 1_000));
        assertThat(changes).hasSizeLessThan(100);
        assertThat(changed.changedBytesSince(large)).isLessThan(300);
        assertThat(text(large.changed(changes))).isEqualTo(text(changed)).contains("{\"n\":9999},{\"n\":-1},{\"n\":10001}");
    }

    @Test
    void depthHasALimit() {
        String deep = "[".repeat(Json.MAX_DEPTH - 1) + "]".repeat(Json.MAX_DEPTH - 1);
        DocumentValue document = DocumentValue.EMPTY.set(by(ONE), json("[1]"));
        assertThat(text(document.set(by(ONE), at(document, "0"), json(deep)))).isEqualTo("[" + deep + "]");
        for (Runnable tooDeep : List.<Runnable>of(() -> document.set(by(ONE), at(document, "0"), json("[" + deep + "]")),
                () -> document.insert(by(ONE), at(document, ""), 1, List.of(json("[" + deep + "]"))),
                () -> document.merge(by(ONE), null, json("{\"a\":".repeat(Json.MAX_DEPTH) + "[]" + "}".repeat(Json.MAX_DEPTH))))) {
            assertThatExceptionOfType(RuntimeException.class).isThrownBy(tooDeep::run).withMessageContaining("deeper than 128");
        }
    }
}

package io.grapevine.types;

import static io.grapevine.types.RandomJson.json;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Inserts into lists and arrays take memory by their number, and elements that are added together stay together. */
final class PositionGrowthTest {

    private static final int INSERTS = 6_000;

    private long clock = 1L << 40;

    private Write by(int node) {
        return new Write(new Origin(0, node), ++clock, true);
    }

    private static byte[] bytes(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.UTF_8);
    }

    private static DocumentNode root(DocumentValue document) {
        return requireNonNull(document.root());
    }

    @Test
    void insertsInAPatternTakeLittleMoreThanPushes() {
        List<IntUnaryOperator> patterns = List.of(i -> i / 2 + 1, i -> i / 3 + 1, i -> i * 9 / 10 + 1, i -> 1, i -> i + 1);
        for (IntUnaryOperator pattern : patterns) {
            ListValue list = ListValue.EMPTY.addLast(by(1), List.of(bytes(-1), bytes(-2)));
            List<byte[]> model = new ArrayList<>(list.range(0, 2));
            for (int i = 0; i < INSERTS; i++) {
                list = list.insert(by(1), pattern.applyAsInt(i), bytes(i));
                model.add(pattern.applyAsInt(i), bytes(i));
            }
            assertThat(list.range(0, list.size()).toArray()).isEqualTo(model.toArray());
            assertThat(list.weightBytes() / INSERTS).as("pattern %d", patterns.indexOf(pattern)).isLessThan(50);
        }
    }

    /** As the operations of one JSON patch do, which have one timestamp. */
    @Test
    void oneWriteInsertsIntoTheMiddleOfAnArray() {
        Write write = by(1);
        DocumentValue document = DocumentValue.EMPTY.set(write, json("[0,0]"));
        for (int i = 0; i < INSERTS; i++) {
            document = document.insert(write, root(document), i / 2 + 1, List.of(json("1")));
        }
        assertThat(document.weightBytes() / INSERTS).isLessThan(60);
    }

    @Test
    void pairsInsidePairsStayShortAndInOrder() {
        DocumentValue document = DocumentValue.EMPTY.set(by(1), json("[0,0]"));
        List<Integer> model = new ArrayList<>(List.of(0, 0));
        for (int i = 0; i < INSERTS / 2; i++) {
            document = document.insert(by(1), root(document), i + 1, List.of(json("" + i), json("" + ~i)));
            model.addAll(i + 1, List.of(i, ~i));
        }
        assertThat(root(document).json()).asString(StandardCharsets.UTF_8).isEqualTo(model.toString().replace(" ", ""));
        assertThat(document.weightBytes() / INSERTS).isLessThan(200);
    }

    @Test
    void insertsWithoutAPatternCostAboutABitEach() {
        SplittableRandom random = new SplittableRandom(1);
        ListValue list = ListValue.EMPTY.addLast(by(1), List.of(bytes(-1), bytes(-2)));
        for (int i = 0, index = 1; i < 2_000; i++, index += random.nextInt(2)) {
            list = list.insert(by(1), index, bytes(i));
        }
        assertThat(list.weightBytes() / list.size()).isLessThan(2_000 / 8);
    }

    @Test
    void concurrentRunsDoNotInterleave() {
        for (int count : new int[] {3, 200}) {
            List<String> ones = IntStream.range(0, count).mapToObj(i -> "1" + i).toList();
            List<String> others = IntStream.range(0, count).mapToObj(i -> "2" + i).toList();
            DocumentValue array = DocumentValue.EMPTY.set(by(1), json("[0,0]"));
            for (int index = 0; index <= 2; index++) {
                TypedValue both = array.insert(by(1), root(array), index, ones.stream().map(RandomJson::json).toList())
                        .join(array.insert(by(2), root(array), index, others.stream().map(RandomJson::json).toList()));
                assertThat(texts(root((DocumentValue) both).children().stream().map(DocumentNode::text).toList()))
                        .containsSequence(ones).containsSequence(others);
            }
            ListValue list = ListValue.EMPTY.addLast(by(1), List.of(bytes(0)));
            ListValue last = (ListValue) list.addLast(by(1), bytes(ones)).join(list.addLast(by(2), bytes(others)));
            assertThat(texts(last.range(0, last.size()))).containsSequence(ones).containsSequence(others);
            ListValue first = (ListValue) list.addFirst(by(1), bytes(ones)).join(list.addFirst(by(2), bytes(others)));
            List<String> fromBehind = new ArrayList<>(texts(first.range(0, first.size())));
            Collections.reverse(fromBehind);
            assertThat(fromBehind).containsSequence(ones).containsSequence(others);
        }
    }

    private static List<byte[]> bytes(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    }

    private static List<String> texts(List<byte[]> elements) {
        return elements.stream().map(element -> new String(element, StandardCharsets.UTF_8)).toList();
    }
}

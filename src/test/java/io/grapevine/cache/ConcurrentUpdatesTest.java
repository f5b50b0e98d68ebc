package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two programs update or patch one array while their nodes are apart. */
final class ConcurrentUpdatesTest {

    /** {@code pen:1} stands for an object with a title and a count. */
    private static byte[] json(String text) {
        return text.replaceAll("([a-z]+):(\\d+)", "{'count':$2,'title':'$1'}").replace('\'', '"').getBytes(UTF_8);
    }

    private static String merged(String start, DocumentPatch one, DocumentPatch other) {
        DocumentValue document = DocumentPatch.merge(json(start)).apply(DocumentValue.EMPTY, new Write(new Origin(0, 1), 1, false));
        DocumentValue both = (DocumentValue) one.apply(document, new Write(new Origin(0, 1), 2, true)).join(other.apply(document,
                new Write(new Origin(0, 2), 3, false)));
        return new String(requireNonNull(both.root()).json(), UTF_8);
    }

    private static String updated(String start, String one, String other) {
        return merged(start, DocumentPatch.difference(json(start), json(one)), DocumentPatch.difference(json(start), json(other)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [pen:1,ink:1,book:1]     | [ink:1,book:1,laptop:1]     | [pen:1,ink:50,book:1]    | [ink:50,book:1,laptop:1]
            [pen:1,ink:1,book:1]     | [pen:2,ink:1,book:1,lamp:1] | [mug:1,pen:1,ink:2]      | [mug:1,pen:2,ink:2,lamp:1]
            [pen:1,ink:1]            | [cup:1,ink:1]               | [pen:50,ink:1]           | [cup:1,ink:1]
            [pen:1]                  | [cup:1]                     | [pen:50]                 | [cup:1]
            [pen:1,ink:1,book:1]     | [book:1,pen:1,ink:1]        | [pen:50,ink:1,book:1]    | [book:1,pen:50,ink:1]
            [pen:1,ink:1,book:1]     | [book:1,ink:1,pen:1]        | [book:1,ink:1,pen:1]     | [book:1,ink:1,pen:1]
            [{'name':'a','id':1}]    | [{'name':'b','id':1}]       | [{'name':'a','id':1,'n':2}] | [{'name':'b','id':1,'n':2}]
            [{'name':'a','id':1}]    | [{'name':'a','id':2}]       | [{'name':'a','id':1,'n':2}] | [{'name':'a','id':2}]
            [{'of':{'id':1},'n':1}]  | [{'of':{'id':2},'n':1}]     | [{'of':{'id':1},'n':5}]  | [{'of':{'id':2},'n':1}]
            [['pen',1],['ink',1]]    | [['ink',1],['cup',1]]       | [['pen',7],['ink',5]]    | [['ink',5],['cup',1]]
            [0,0,0,0]                | [1,0,0,1]                   | [0,2,0,0]                | [1,2,0,1]
            [[0,0],[0,0]]            | [[1,0],[0,0]]               | [[0,2],[0,3]]            | [[1,2],[0,3]]
            ['a','b','c']            | ['b','c','d']               | ['a','c']                | ['c','d']
            """)
    void eachChangeGoesToItsOwnElement(String start, String one, String other, String expected) {
        assertThat(updated(start, one, other)).isEqualTo(updated(start, other, one)).isEqualTo(new String(json(expected), UTF_8));
    }

    @Test
    void noOrderGivesAnElementTheCountOfAnother() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            List<String> start = IntStream.range(0, 6).mapToObj(i -> (char) ('a' + i) + ":1").toList();
            List<String> reordered = new ArrayList<>(start);
            Collections.shuffle(reordered, random);
            reordered.set(random.nextInt(6), "new:1");
            List<String> counted = IntStream.range(0, 6).mapToObj(i -> (char) ('a' + i) + ":" + (10 + i)).toList();
            String result = updated(start.toString(), reordered.toString(), counted.toString());
            for (int i = 0; i < 6; i++) {
                result = result.replace("{\"count\":" + (10 + i) + ",\"title\":\"" + (char) ('a' + i), "{\"count\":1,\"title\":\"" + (char) ('a' + i));
            }
            assertThat(result).isEqualTo(new String(json(reordered.toString().replace(" ", "")), UTF_8));
        }
    }

    @Test
    void anElementThatMovesKeepsWhatTheClassDoesNotKnow() {
        assertThat(merged("[{'id':1,'x':7},{'id':2,'x':8}]", DocumentPatch.difference(json("[{'id':1},{'id':2}]"), json("[{'id':2,'n':1},{'id':1,'n':2}]")),
                DocumentPatch.operations(json("[]")))).isEqualTo(new String(json("[{'id':2,'x':8,'n':1},{'id':1,'x':7,'n':2}]"), UTF_8));
    }

    @Test
    void theSameMoveOnTwoNodesMakesOneElement() {
        for (String to : List.of("1", "-")) {
            DocumentPatch move = DocumentPatch.operations(json("[{'op':'move','from':'/0','path':'/" + to + "'}]"));
            assertThat(merged("[[1],2,3]", move, move)).isEqualTo(to.equals("1") ? "[2,[1],3]" : "[2,3,[1]]");
        }
    }
}

package io.grapevine.cache.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.ThreadMXBean;
import io.grapevine.base.Origin;
import io.grapevine.types.CounterValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

final class TypedTextTest {

    private static final Write WRITE = new Write(new Origin(1, 2), 77, true);

    private static String text(TypedValue value) {
        return new String(TypedText.render(value), UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    void showsAListInItsOrder() {
        assertThat(text(ListValue.EMPTY)).isEqualTo("[]");
        assertThat(text(ListValue.EMPTY.addFirst(WRITE, List.of(bytes("a"), bytes("\"")))))
                .isEqualTo("[\"\\\"\",\"a\"]");
    }

    @Test
    void showsACounterAsItsNumber() {
        assertThat(text(CounterValue.ZERO)).isEqualTo("0");
        assertThat(text(CounterValue.ZERO.add(WRITE, -42))).isEqualTo("-42");
        assertThat(text(CounterValue.ZERO.add(WRITE, "0.10"))).isEqualTo("0.1");
        assertThat(TypedText.contentType(TypedValue.Type.COUNTER)).isEqualTo("text/plain");
    }

    @Test
    void showsAllOthersAsJson() {
        assertThat(text(HashValue.EMPTY)).isEqualTo("{}");
        assertThat(text(HashValue.EMPTY.put(WRITE, bytes("name"), bytes("ada")).put(WRITE, bytes("b"), bytes("")).add(WRITE, bytes("visits"), 3)))
                .isEqualTo("{\"b\":\"\",\"name\":\"ada\",\"visits\":\"3\"}");
        assertThat(text(SetValue.EMPTY)).isEqualTo("[]");
        assertThat(text(SetValue.EMPTY.add(WRITE, bytes("red")).add(WRITE, bytes("blue")))).isEqualTo("[\"blue\",\"red\"]");
        assertThat(text(SortedSetValue.EMPTY.put(WRITE, bytes("a"), 2).put(WRITE, bytes("b"), -1.5).put(WRITE, bytes("c"), Double.POSITIVE_INFINITY)))
                .isEqualTo("[{\"member\":\"b\",\"score\":-1.5},{\"member\":\"a\",\"score\":2},{\"member\":\"c\",\"score\":1e999}]");
        assertThat(TypedText.contentType(TypedValue.Type.HASH)).isEqualTo("application/json");
    }

    @Test
    void estimatesTheLengthOfLargeValuesFromAFewElements() {
        List<byte[]> names = IntStream.range(0, 20_000).mapToObj(i -> bytes("n" + i)).toList();
        SortedMap<byte[], byte[]> fields = new TreeMap<>(Arrays::compareUnsigned);
        names.forEach(name -> fields.put(name, name));
        SortedSetValue sorted = SortedSetValue.of(names.stream().map(name -> new ScoredMember(name, name.length * 1000)).toList());
        for (TypedValue value : List.of(SetValue.of(names), HashValue.of(fields), sorted)) {
            int length = TypedText.length(value);
            assertThat(length).as("%s", value.type()).isEqualTo(TypedText.render(value).length);
            long before = allocatedBytes();
            assertThat(TypedText.length(value)).isEqualTo(length);
            assertThat(allocatedBytes() - before).as("%s of %d bytes", value.type(), length).isLessThan(100_000);
        }
        StreamValue stream = StreamValue.EMPTY;
        HashValue expiring = HashValue.of(fields);
        for (int i = 0; i < 1_000; i++) {
            Write write = new Write(new Origin(1, 2), 77 + i, true);
            stream = stream.add(write, new StreamId(5, 1 + i), List.of(bytes("name"), names.get(i * 7)));
            expiring = expiring.expire(write, names.get(i * 7), 1_800_000_000_000L);
        }
        for (TypedValue value : List.of(ListValue.of(names), stream, expiring)) {
            assertThat((double) TypedText.length(value)).as("%s", value.type()).isCloseTo(TypedText.render(value).length, Percentage.withPercentage(2));
        }
        assertThat(TypedText.length(SetValue.of(names.subList(0, 100)))).isEqualTo(TypedText.render(SetValue.of(names.subList(0, 100))).length);
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    /** A JSON parser reads each text as Java decodes its bytes, whatever they are. */
    @Test
    void writesAnyBytesAsValidJson() throws IOException {
        SplittableRandom random = new SplittableRandom(5);
        ObjectMapper json = new ObjectMapper();
        for (int round = 0; round < 2_000; round++) {
            byte[] name = anyText(random);
            byte[] value = anyText(random);
            double score = random.nextBoolean() ? random.nextInt(100) : Double.longBitsToDouble(random.nextLong());
            JsonNode hash = json.readTree(TypedText.render(HashValue.EMPTY.put(WRITE, name, value)));
            assertThat(hash.fieldNames().next()).isEqualTo(new String(name, UTF_8));
            assertThat(hash.iterator().next().textValue()).isEqualTo(new String(value, UTF_8));
            if (!Double.isNaN(score)) {
                JsonNode member = json.readTree(TypedText.render(SortedSetValue.EMPTY.put(WRITE, name, score))).get(0);
                assertThat(member.get("member").textValue()).isEqualTo(new String(name, UTF_8));
                assertThat(member.get("score").doubleValue()).isEqualTo(score + 0.0);
            }
        }
    }

    private static byte[] anyText(SplittableRandom random) {
        byte[] text = new byte[random.nextInt(40)];
        random.nextBytes(text);
        return random.nextBoolean() ? text : new String(text, ISO_8859_1).getBytes(UTF_8);
    }
}

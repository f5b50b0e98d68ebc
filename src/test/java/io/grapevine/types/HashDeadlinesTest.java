package io.grapevine.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HashDeadlinesTest {

    private static final Origin ONE = new Origin(1, 1);
    private static final Origin OTHER = new Origin(2, 2);

    private long clock = 1_766_192_400_000L << ValueWriter.COUNTER_BITS;

    private Write by(Origin origin) {
        return new Write(origin, ++clock, true);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private HashValue hash(String... names) {
        HashValue hash = HashValue.EMPTY;
        for (String name : names) {
            hash = hash.put(by(ONE), bytes(name), bytes("1"));
        }
        return hash;
    }

    /** All fields with their deadlines. */
    private static String shown(HashValue hash) {
        List<String> fields = new ArrayList<>();
        hash.visit(0, hash.size(), (name, value) -> fields.add(new String(name, UTF_8) + "=" + new String(value, UTF_8)
                + (hash.deadline(name) == HashValue.NEVER ? "" : "@" + hash.deadline(name))));
        assertThat(fields).hasSize(hash.size());
        return String.join(" ", fields);
    }

    @Test
    void showsNoFieldPastItsDeadline() {
        HashValue hash = hash("a", "b", "c").expire(by(ONE), bytes("a"), 100).expire(by(ONE), bytes("b"), 200);
        assertThat(shown(hash)).isEqualTo("a=1@100 b=1@200 c=1");
        assertThat(hash.at(99)).isSameAs(hash);
        assertThat(shown(hash.at(100))).isEqualTo("b=1@200 c=1");
        assertThat(shown(hash.at(999))).isEqualTo("c=1");
        HashValue rest = hash.remove(by(ONE), bytes("c"));
        assertThat(rest.at(199).isEmpty()).isFalse();
        assertThat(rest.at(200).isEmpty()).isTrue();
        assertThat(rest.at(200).hasDeadlines()).isFalse();
    }

    @Test
    void aNewTextHasNoDeadlineAndAnIncrementKeepsIt() {
        HashValue hash = hash("a", "b").expire(by(ONE), bytes("a"), 100).expire(by(ONE), bytes("b"), 100);
        assertThat(shown(hash.put(by(ONE), bytes("a"), bytes("7")).add(by(OTHER), bytes("b"), 7))).isEqualTo("a=7 b=8@100");
        assertThat(shown(hash.expire(by(ONE), bytes("a"), HashValue.NEVER))).isEqualTo("a=1 b=1@100");
        assertThat(shown(hash.copy(by(OTHER)))).isEqualTo("a=1@100 b=1@100");
    }

    /** Otherwise a text that was just set could end with the deadline of another one. */
    @Test
    void aTextOfAnotherNodeDoesNotGetTheDeadline() {
        HashValue start = hash("a", "b");
        HashValue one = start.expire(by(ONE), bytes("a"), 100).expire(by(ONE), bytes("b"), 100);
        HashValue other = start.put(by(OTHER), bytes("a"), bytes("new"));
        HashValue both = (HashValue) one.join(other);
        assertThat(shown(both)).isEqualTo("a=new b=1@100");
        assertThat(shown(both.at(100))).isEqualTo("a=new");
    }

    @Test
    void remembersTheDeadlineOfTheKey() {
        HashValue hash = hash("\uffff", "a").withKeyDeadline(by(ONE), 500);
        assertThat(hash.keyDeadline()).isEqualTo(500);
        assertThat(shown(hash)).isEqualTo("a=1 \uffff=1");
        assertThat(hash.copy(by(ONE)).keyDeadline()).isEqualTo(500);
        assertThat(hash.withKeyDeadline(by(ONE), 0).hasDeadlines()).isFalse();
    }

    @Test
    void agreesWithAMap() throws InvalidValueException {
        for (int seed = 0; seed < 60; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            TreeMap<String, Long> expected = new TreeMap<>();
            HashValue hash = HashValue.EMPTY;
            for (int i = 0; i < 100; i++) {
                String name = random.nextInt(20) == 0 ? "\uffff" : "" + (char) ('a' + random.nextInt(9));
                long deadline = random.nextInt(4) == 0 ? HashValue.NEVER : 1 + random.nextInt(50);
                int now = random.nextInt(20) == 0 ? random.nextInt(50) : 0;
                switch (random.nextInt(4)) {
                    case 0 -> {
                        hash = hash.remove(by(ONE), bytes(name));
                        expected.remove(name);
                    }
                    case 1 -> {
                        hash = hash.put(by(ONE), bytes(name), bytes("1"));
                        expected.put(name, HashValue.NEVER);
                    }
                    default -> {
                        hash = expected.containsKey(name) ? hash.expire(by(ONE), bytes(name), deadline) : hash;
                        expected.computeIfPresent(name, (same, before) -> deadline);
                    }
                }
                hash = hash.at(now);
                expected.values().removeIf(one -> one <= now);
                HashValue read = (HashValue) TypedValue.decode(hash.encode());
                assertThat(shown(read)).as("seed %d, step %d", seed, i).isEqualTo(shown(hash));
                for (int look = 0; look < 3; look++) {
                    long time = random.nextInt(60);
                    assertThat(hash.at(time).encode()).as("seed %d, step %d, at %d", seed, i, time)
                            .isEqualTo(TypedValue.decode(hash.encode()).at(time).encode());
                }
                StringBuilder all = new StringBuilder();
                expected.forEach((field, until) -> all.append(all.isEmpty() ? "" : " ").append(field).append("=1").append(until == HashValue.NEVER ? "" : "@" + until));
                assertThat(shown(hash)).as("seed %d, step %d", seed, i).isEqualTo(all.toString());
            }
        }
    }
}

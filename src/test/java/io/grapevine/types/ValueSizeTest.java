package io.grapevine.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Entry;
import io.grapevine.store.block.EntryBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks what values take in memory, and that a change costs no more than it has to. */
final class ValueSizeTest {

    /** What a hash takes in Redis 7.0, by {@code used_memory} with 100,000 of them. */
    private static final int REDIS_SESSION_BYTES = 282;
    private static final int REDIS_TINY_BYTES = 162;

    @Test
    void aSmallHashTakesAtMostHalfMoreThanInRedis() {
        Map<String, String> session = new TreeMap<>(Map.of(
                "user", "alice", "email", "alice@example.org", "lang", "en", "created", "1766192400", "seen", "1766196000",
                "ip", "192.0.2.17", "cart", "3", "theme", "dark", "csrf", "9f86d081884c7d65", "roles", "admin,editor"));
        assertThat(weight("session:4f2a91c0", session, 1, 0)).isLessThan(REDIS_SESSION_BYTES * 3 / 2);
        assertThat(weight("session:4f2a91c0", session, 3, 60_000)).isLessThan(REDIS_SESSION_BYTES * 3 / 2);
        Map<String, String> tiny = new TreeMap<>();
        for (int i = 0; i < 10; i++) {
            tiny.put("f" + i, "v" + i);
        }
        assertThat(weight("t12345", tiny, 1, 0)).isLessThan(REDIS_TINY_BYTES * 3 / 2);
    }

    @Test
    void changingOneItemOfManyCostsLittle() {
        Tree<Numbered> tree = Tree.of(IntStream.range(0, 100_000).mapToObj(Numbered::new).toList());
        Numbered.WORK.set(0);
        Tree<Numbered> changed = Tree.put(tree, new Numbered(50_001));
        assertThat(Numbered.WORK.get()).isLessThan(60);
        changed = Tree.remove(changed, new Numbered(7));
        Numbered.WORK.set(0);
        assertThat(Tree.size(Tree.merge(tree, changed, new TreeLaws.Union<>()))).isEqualTo(100_000);
        assertThat(Numbered.WORK.get()).isLessThan(1_000);
        Numbered.WORK.set(0);
        List<Numbered> gone = new ArrayList<>();
        assertThat(Tree.visitDifference(tree, changed, (before, after) -> gone.add(before))).isTrue();
        assertThat(gone).containsExactly(new Numbered(7));
        assertThat(Numbered.WORK.get()).isLessThan(1_000);
        Numbered.WORK.set(0);
        assertThat(Tree.size(Tree.putAll(tree, List.of(new Numbered(-1), new Numbered(70_000))))).isEqualTo(100_001);
        assertThat(Numbered.WORK.get()).isLessThan(1_000);
    }

    /** What the map counts for a hash whose fields several origins have written, with this time between two writes. */
    private static int weight(String key, Map<String, String> fields, int runs, long gapMillis) {
        HashValue hash = HashValue.EMPTY;
        long millis = 1_766_192_400_000L;
        for (Map.Entry<String, String> field : fields.entrySet()) {
            Write write = new Write(new Origin(1, hash.size() % runs), millis << ValueWriter.COUNTER_BITS, true);
            hash = hash.put(write, field.getKey().getBytes(UTF_8), field.getValue().getBytes(UTF_8));
            millis += gapMillis;
        }
        return Entry.OVERHEAD_BYTES + EntryBlock.HEADER_BYTES + key.length() + hash.encode().length;
    }
}

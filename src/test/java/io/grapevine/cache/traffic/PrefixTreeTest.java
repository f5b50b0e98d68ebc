package io.grapevine.cache.traffic;

import static io.grapevine.cache.traffic.KeyTrafficLaws.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks which prefixes are found in the keys that programs use, and what they add up to. */
final class PrefixTreeTest {

    private final PrefixTree tree = new PrefixTree(KeyName.EVERYTHING);

    private void add(String prefix, int count, int bytes, boolean hasTtl) {
        for (int i = 0; i < count; i++) {
            tree.addEntry(key(prefix + i), 1, bytes, hasTtl, false, false);
        }
    }

    private static List<String> names(PrefixUsage usage) {
        return usage.children().stream().map(child -> new String(child.prefix().bytes(), StandardCharsets.UTF_8)).toList();
    }

    @Test
    void findsPrefixesWithTheirExactFigures() {
        add("app:log:", 100, 1_000, false);
        add("app:cart:", 100, 500, true);
        add("cache/pages/", 100, 400, true);
        add("session", 100, 300, true);
        add("lock_", 100, 200, true);
        add("", 100, 100, true);
        PrefixUsage all = tree.usage(20);
        assertThat(names(all)).containsExactly("app:", "cache/pages/", "session", "lock_");
        assertThat(List.of(all.keys(), all.bytes())).containsExactly(600L, 250_000L);
        PrefixUsage app = all.children().get(0);
        assertThat(names(app)).containsExactly("app:log:", "app:cart:");
        assertThat(List.of(app.keys(), app.keysWithoutTtl(), app.bytes(), app.bytesWithoutTtl())).containsExactly(200L, 100L, 150_000L, 100_000L);
        assertThat(app.children().get(0).keys()).isEqualTo(100);
        assertThat(names(tree.usage(1))).containsExactly("app:");
    }

    @Test
    void staysSmallAndFindsARarePrefixAmongIds() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 60_000; i++) {
            String id = new UUID(random.nextLong(), random.nextLong()).toString();
            tree.addEntry(key(i % 200 == 199 ? "rare:" + id : i % 2 == 0 ? "user:" + id + ":profile" : id), 1, 100, true, false, false);
            assertThat(tree.nodeCount()).isLessThanOrEqualTo(PrefixTree.MAX_NODES);
        }
        PrefixUsage all = tree.usage(20);
        assertThat(names(all)).containsExactly("user:", "rare:");
        assertThat(all.children().get(0).keys()).isEqualTo(30_000);
        assertThat(all.children().get(1).keys()).isCloseTo(300, withinPercentage(5));
    }

    @Test
    void namesALargeKeyAndKeepsDatabasesApart() {
        add("a:", 10, 100, true);
        tree.addEntry(key("leaderboard"), 1, 9_000, false, true, true);
        tree.addEntry(new KeyName(3, "a:1".getBytes(StandardCharsets.UTF_8)), 20, 100, true, false, false);
        List<PrefixUsage> found = tree.usage(20).children();
        assertThat(found).extracting(PrefixUsage::prefix).containsExactly(key("leaderboard"), new KeyName(3, "a:".getBytes(StandardCharsets.UTF_8)), key("a:"));
        assertThat(found).extracting(PrefixUsage::isKey).containsExactly(true, false, false);
        assertThat(found).extracting(PrefixUsage::strongBytes).containsExactly(9_000L, 0L, 0L);
    }

    @Test
    void listsAPrefixWhoseReadsAllMiss() {
        add("user:", 100, 100, true);
        tree.addRate(new KeyRate(key("user:1"), 10, 1, 2, 3, null));
        tree.addRate(new KeyRate(key("usr:1"), 50, 50, 0, 0, null));
        PrefixUsage all = tree.usage(20);
        assertThat(names(all)).containsExactly("user:", "usr:");
        assertThat(all.children()).extracting(one -> List.of(one.reads(), one.misses(), one.writes(), one.evictions()))
                .containsExactly(List.of(10.0, 1.0, 2.0, 3.0), List.of(50.0, 50.0, 0.0, 0.0));
    }

    @Test
    void looksInsideOnePrefix() {
        PrefixTree inside = new PrefixTree(key("app:"));
        for (String name : List.of("app:a:1", "app:a:2", "app:b:1", "other:1")) {
            inside.addEntry(key(name), 1, 100, true, false, false);
        }
        assertThat(inside.usage(20).keys()).isEqualTo(3);
        assertThat(names(inside.usage(20))).containsExactly("app:a:", "app:b:");
    }
}

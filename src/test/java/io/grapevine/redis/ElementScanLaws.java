package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HSCAN, SSCAN and ZSCAN leave out no element that stays, wherever their calls go and whatever is removed between them. */
final class ElementScanLaws {

    private static final int COUNT = 600;
    private static final Pattern NAME = Pattern.compile("\"(e[^\"]*)\"");

    @AutoClose
    private static final Cluster CLUSTER = Cluster.of(2, config -> config.withRedis());

    private record Page(String cursor, List<String> names) {}

    private static Page scan(RespClient client, String command) throws IOException {
        String reply = client.run(command);
        return new Page(reply.substring(2, reply.indexOf('"', 2)), NAME.matcher(reply).results().map(name -> name.group(1)).toList());
    }

    private static RespClient client(int node) throws IOException {
        return new RespClient(CLUSTER.node(node).redis().port());
    }

    /** Each value has names of its own, because a node remembers cursors by name. */
    private static List<String> fill(RespClient client, String key, String add, String format) throws IOException {
        List<String> names = IntStream.range(0, COUNT).mapToObj(i -> "e" + key + (1_000 + i)).toList();
        client.run(add + " " + key + names.stream().map(name -> " " + format.replace("#", name)).collect(Collectors.joining()));
        CLUSTER.awaitEqual();
        return names;
    }

    @ParameterizedTest
    @CsvSource({"SSCAN, SADD, #, SREM", "HSCAN, HSET, # 1, HDEL", "ZSCAN, ZADD, 1 #, ZREM"})
    void oneNodeReturnsEachElementOnceAndAsManyAsAsked(String scan, String add, String format, String remove) throws IOException {
        try (RespClient client = client(0)) {
            List<String> left = new ArrayList<>(fill(client, scan, add, format));
            if (scan.equals("HSCAN")) {
                // Deadlines are hidden fields.
                client.run("HEXPIRE HSCAN 9000 FIELDS 2 " + left.get(0) + " " + left.get(COUNT / 2));
            }
            SplittableRandom random = new SplittableRandom(1);
            String cursor = "0";
            do {
                Page page = scan(client, scan + " " + scan + " " + cursor + " COUNT 7");
                cursor = page.cursor;
                assertThat(Long.parseLong(cursor)).as("a double can hold it").isLessThan(1L << 53);
                assertThat(page.names).hasSize(Math.min(7, left.size())).allMatch(left::remove);
                if (left.size() > 1 && random.nextBoolean()) {
                    // The next name, which the cursor stands for.
                    client.run(remove + " " + scan + " " + left.remove(left.size() - 1));
                }
                client.run(add + " " + scan + " " + format.replace("#", "later" + cursor));
            } while (!cursor.equals("0"));
            assertThat(left).isEmpty();
        }
    }

    @Test
    void anotherNodeContinuesWhereTheFirstHasStopped() throws IOException {
        try (RespClient first = client(0); RespClient second = client(1)) {
            List<String> names = fill(first, "moving", "SADD", "#");
            List<String> found = new ArrayList<>();
            String cursor = "0";
            int calls = 0;
            do {
                Page page = scan(calls++ % 2 == 0 ? first : second, "SSCAN moving " + cursor);
                cursor = page.cursor;
                found.addAll(page.names);
            } while (!cursor.equals("0"));
            assertThat(found).containsExactlyInAnyOrderElementsOf(names);
            assertThat(calls).as("a call that has searched returns more").isLessThan(8);
        }
    }

    @Test
    void aScanThatHasLostItsPlaceLeavesNothingOut() throws IOException {
        try (RespClient first = client(0); RespClient second = client(1)) {
            Set<String> names = new HashSet<>(fill(first, "lost", "SADD", "#"));
            Page page = scan(first, "SSCAN lost 0 COUNT 10");
            String next = "elost" + (1_000 + COUNT - 11);
            assertThat(second.run("SREM lost " + next)).isEqualTo(":1");
            names.remove(next);
            List<String> found = new ArrayList<>();
            while (!page.cursor.equals("0")) {
                page = scan(second, "SSCAN lost " + page.cursor);
                found.addAll(page.names);
            }
            assertThat(found).containsExactlyInAnyOrderElementsOf(names);
        }
    }
}

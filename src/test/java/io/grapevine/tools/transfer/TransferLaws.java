package io.grapevine.tools.transfer;

import static io.grapevine.tools.transfer.Servers.url;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random transfers between a real Redis, its file, and nodes with merged or strong keys. All databases of both sides draw their keys from the same few names.
 * {@code -Dgrapevine.transfer.seeds} sets the number of seeds.
 */
@Slow
class TransferLaws {

    private static final int SEEDS = Integer.getInteger("grapevine.transfer.seeds", TestSize.of(120, 3_000));
    private static final int DATABASES = 3;
    private static final int NAMES = 9;
    private static final Pattern DELETED = Pattern.compile("Deleted (\\d+) keys? at");
    private static final String SOME_KEYS = "~key:[0-4] +@all";
    private static final String NO_TTL = "~* +@all -pttl";

    @TempDir
    private Path directory;
    @AutoClose
    private final Servers servers = new Servers();

    private enum Route { IMPORT, FILE, EXPORT }

    /**
     * @param from the database in the source's URL, or -1; likewise {@code to}
     * @param rights the ACL rules of the user at Redis
     */
    private record Plan(Route route, int from, int to, String option, boolean follows, String rights) {

        static Plan of(SplittableRandom random) {
            Route route = pick(random, List.of(Route.IMPORT, Route.IMPORT, Route.FILE, Route.EXPORT, Route.EXPORT));
            boolean isFile = route == Route.FILE;
            int from = isFile || random.nextBoolean() ? -1 : random.nextInt(DATABASES);
            String rights = isFile || random.nextBoolean() ? "~* +@all" : pick(random, List.of(SOME_KEYS, NO_TTL, "~* +@all -dump -restore", "~* +@all -info"));
            return new Plan(route, from, from < 0 ? pick(random, List.of(-1, -1, -1, -1, 0, 0, 0, 1)) : random.nextInt(-1, DATABASES),
                    pick(random, List.of("", "--merge", "--merge", "--replace", "--replace")), !isFile && random.nextBoolean(), rights);
        }

        /** Whether a key of the destination is in a database that the command was given. */
        boolean covers(String key) {
            return from < 0 && to < 0 || key.startsWith((to < 0 ? from : to) + " ");
        }

        /** The keys that have to arrive, by their places at the destination. */
        Map<String, String> wanted(Map<String, String> source) {
            Map<String, String> wanted = new TreeMap<>();
            source.forEach((key, value) -> {
                if (from < 0 || key.startsWith(from + " ")) {
                    wanted.put(from < 0 || to < 0 ? key : to + key.substring(1), value);
                }
            });
            return wanted;
        }

        boolean isRefused(Map<String, String> wanted, Map<String, String> destination) {
            boolean hasKeys = destination.keySet().stream().anyMatch(this::covers);
            return from < 0 && to > 0 || !wanted.keySet().stream().allMatch(this::covers)
                    || hasKeys && (option.isEmpty() || option.equals("--replace") && wanted.isEmpty());
        }

        Object[] arguments(int redisPort, int nodePort, Path file) {
            String redis = "redis://app:secret@127.0.0.1:" + redisPort;
            String source = (route == Route.EXPORT ? url(nodePort) : redis) + (from < 0 ? "" : "/" + from);
            String destination = (route == Route.EXPORT ? redis : url(nodePort)) + (to < 0 ? "" : "/" + to);
            return (route == Route.EXPORT ? Stream.of("export", destination, "--from", source, option)
                    : Stream.of("import", route == Route.FILE ? file.toString() : source, "--to", destination, option)).filter(word -> !word.isEmpty()).toArray();
        }
    }

    @Test
    void aTransferStaysInItsDatabasesCountsItsDeletionsAndSucceedsOnlyIfAllKeysArrived() throws IOException {
        int redisPort = servers.redis(directory);
        List<Integer> nodePorts = List.of(servers.strongNode(), servers.node(config -> { }));
        for (int seed : TestSize.seeds(0, SEEDS)) {
            SplittableRandom random = new SplittableRandom(seed);
            Plan plan = Plan.of(random);
            int nodePort = pick(random, nodePorts);
            try (Keyspace redis = new Keyspace(redisPort); Keyspace node = new Keyspace(nodePort)) {
                redis.run("ACL SETUSER app reset on >secret &* " + plan.rights);
                fill(redis, random);
                fill(node, random);
                if (plan.route == Route.FILE) {
                    redis.run("SAVE");
                }
                boolean exports = plan.route == Route.EXPORT;
                check(plan, exports ? node : redis, exports ? redis : node, plan.arguments(redisPort, nodePort, directory.resolve("dump.rdb")), random);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ", " + plan + ": " + e.getMessage(), e);
            }
        }
    }

    private static void check(Plan plan, Keyspace source, Keyspace destination, Object[] arguments, SplittableRandom random) {
        Map<String, String> before = destination.contents();
        Map<String, String> midway = new TreeMap<>(before);
        Map<String, String> atSource = source.contents();
        Map<String, String> wantedFirst = plan.wanted(atSource);
        TransferRun run = !plan.follows ? TransferRun.start(arguments) : TransferRun.following(() -> {
            midway.clear();
            midway.putAll(destination.contents());
            change(source, random);
            atSource.clear();
            atSource.putAll(source.contents());
        }, arguments);
        int status = run.status();
        String output = run.output();
        Map<String, String> after = destination.contents();
        Map<String, String> wanted = plan.wanted(atSource);

        assertThat(source.contents()).as(output).isEqualTo(atSource);
        if (plan.isRefused(wantedFirst, before)) {
            run.endsWith(1);
            assertThat(after).as(output).isEqualTo(before);
            return;
        }
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !plan.covers(key) || plan.option.equals("--merge") && !wantedFirst.containsKey(key) && !wanted.containsKey(key))
                .forEach(key -> assertThat(after.get(key)).as("%s must stay as it is%n%s", key, output).isEqualTo(before.get(key)));
        Matcher deleted = DELETED.matcher(output);
        assertThat(deleted.find()).as(output).isTrue();
        assertThat(Long.parseLong(deleted.group(1))).as(output).isEqualTo(goneCount(before, midway) + goneCount(midway, after));
        if (status == 0) {
            after.keySet().removeIf(key -> !plan.covers(key) || plan.option.equals("--merge") && !wantedFirst.containsKey(key) && !wanted.containsKey(key));
            assertThat(after).as(output).isEqualTo(wanted);
        } else {
            boolean hasCause = List.of(SOME_KEYS, NO_TTL).contains(plan.rights) || !wanted.keySet().stream().allMatch(plan::covers);
            assertThat(hasCause).as("it has failed without a cause%n%s", output).isTrue();
            assertThat(run.endsWith(1)).doesNotContain("are equal");
        }
    }

    private static long goneCount(Map<String, String> before, Map<String, String> after) {
        return before.keySet().stream().filter(key -> !after.containsKey(key)).count();
    }

    private static void fill(Keyspace side, SplittableRandom random) {
        side.run("FLUSHALL");
        for (int database = pick(random, List.of(0, 1, 1, DATABASES, DATABASES, DATABASES, DATABASES)) - 1; database >= 0; database--) {
            side.run("SELECT " + database);
            side.repeat(random.nextInt(NAMES), number -> Keyspace.write(random.nextInt(NAMES), random));
        }
    }

    private static void change(Keyspace source, SplittableRandom random) {
        for (int i = random.nextInt(8); i > 0; i--) {
            source.run("SELECT " + random.nextInt(DATABASES));
            int number = random.nextInt(NAMES);
            source.call(random.nextInt(10) == 0 ? new String[] {"FLUSHDB"} : random.nextBoolean() ? new String[] {"DEL", "key:" + number} : Keyspace.write(number, random));
        }
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

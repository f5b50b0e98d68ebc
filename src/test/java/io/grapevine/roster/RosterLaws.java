package io.grapevine.roster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.roster.Row.Presence;
import io.grapevine.roster.Row.Run;
import io.grapevine.roster.Row.Seat;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Applies the rules of {@link Roster} in random order, on nodes whose messages are late or lost. Any node may mark,
 * commit, prune, stop and return, so no result depends on a coordinator or on timing.
 */
final class RosterLaws {

    private static final int STEPS = 1_500;

    private static final class Cluster {

        final SplittableRandom random;
        final int size;
        final Roster[] nodes;
        /** What each node has last received from each other one. */
        final Roster[][] reports;

        final Roster[][] delayed;
        final int stopPercent;
        final boolean hasVisitors;
        int side;
        int visitorCount;

        Cluster(long seed) {
            random = new SplittableRandom(seed);
            size = random.nextInt(3, 7);
            stopPercent = random.nextInt(6);
            hasVisitors = seed % 8 == 0;
            Roster first = Roster.EMPTY.with(IntStream.range(0, random.nextInt(3, size + 1))
                    .mapToObj(node -> Roster.EMPTY.rowOrNew(name(node)).with(Seat.IN))
                    .toList());
            nodes = new Roster[size];
            Arrays.fill(nodes, first);
            reports = new Roster[size][];
            delayed = new Roster[size][];
            Arrays.setAll(reports, node -> nodes.clone());
            Arrays.setAll(delayed, node -> nodes.clone());
        }

        void step() {
            int node = random.nextInt(size);
            int other = random.nextInt(size);
            int dice = random.nextInt(100);
            Roster roster = nodes[node];
            Row own = roster.rowOrNew(name(node));
            if (dice < stopPercent) {
                nodes[node] = roster.with(own.with(Run.STOPPED));
            } else if (dice < 7) {
                side = random.nextBoolean() ? 0 : random.nextInt(1 << size);
            } else if (dice < 14 && isAgreed(node)) {
                Row row = roster.rowOrNew(name(other));
                nodes[node] =
                        row.isMarked() ? roster : roster.with(row.with(row.isSeated() ? Seat.LEAVING : Seat.JOINING));
            } else if (dice == 14 && hasVisitors && roster.rows().size() < 100) {
                nodes[node] = roster.with(tombstones(roster, "visitor-" + visitorCount++));
            } else if (dice < 35) {
                proceed(node);
            } else if ((side >> node & 1) == (side >> other & 1)) {
                receive(node, other, random.nextInt(4) == 0 ? delayed[node][other] : nodes[other]);
                delayed[node][other] = nodes[other];
            }
        }

        /** Restarts, returns or commits, if the rules allow it. */
        void proceed(int node) {
            Roster roster = nodes[node];
            Row own = roster.rowOrNew(name(node));
            boolean isAgreed = isAgreed(node);
            if (own.run() == Run.STOPPED) {
                nodes[node] = roster.with(own.with(Run.RETURNING));
            } else if (own.run() == Run.RETURNING && roster.mayReturn(own, holders(reports[node], roster))) {
                nodes[node] = roster.with(own.with(Run.RUNNING));
            } else if (isAgreed) {
                nodes[node] = roster.seated().stream().anyMatch(Row::isMarked) ? roster.commit() : roster.prune();
            }
        }

        void receive(int node, int sender, Roster roster) {
            reports[node][sender] = roster;
            nodes[node] = nodes[node].equals(roster) ? roster : nodes[node].merge(roster);
        }

        boolean isAgreed(int node) {
            reports[node][node] = nodes[node];
            return nodes[node].isMajority(holders(reports[node], nodes[node]));
        }

        void exchangeAll() {
            for (int pair = 0; pair < 3 * size * size; pair++) {
                receive(pair / size % size, pair % size, nodes[pair % size]);
            }
        }

        /** The rosters whose holders would be a majority if the network were cut around them. */
        List<Roster> majorities() {
            return Arrays.stream(nodes)
                    .distinct()
                    .filter(roster -> roster.isMajority(holders(nodes, roster)))
                    .toList();
        }
    }

    private static String name(int node) {
        return "n" + node;
    }

    private static Predicate<String> holders(Roster[] rosters, Roster roster) {
        return name -> rosters[name.charAt(1) - '0'].equals(roster);
    }

    /** Enough tombstones for a new generation. */
    static List<Row> tombstones(Roster roster, String prefix) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < Roster.TOMBSTONES_PER_GENERATION; i++) {
            rows.add(roster.rowOrNew(prefix + "-" + i).with(Presence.EMPTY, 0, 0));
        }
        return rows;
    }

    @Test
    void twoSidesAreNeverBothAMajority() {
        for (int seed : TestSize.seeds(0, TestSize.of(300, 20_000))) {
            Cluster cluster = new Cluster(seed);
            for (int step = 0; step < STEPS; step++) {
                cluster.step();
                assertThat(cluster.majorities()).as("seed %d", seed).hasSizeLessThan(2);
            }
        }
    }

    @Test
    void aHealedClusterAgreesOnAtLeastThreeVotes() {
        for (int seed : TestSize.seeds(0, TestSize.of(20, 100, 5_000))) {
            Cluster cluster = new Cluster(seed);
            for (int step = 0; step < STEPS; step++) {
                cluster.step();
            }
            for (int turn = 0; turn < 4 * cluster.size; turn++) {
                cluster.exchangeAll();
                cluster.proceed(turn % cluster.size);
            }
            assertThat(cluster.nodes).as("seed %d", seed).containsOnly(cluster.nodes[0]);
            assertThat(cluster.nodes[0].seated())
                    .as("seed %d", seed)
                    .hasSizeGreaterThanOrEqualTo(Roster.MIN_SEATS)
                    .allMatch(Row::votes);
        }
    }

    @Test
    void theOrderOfAMergeDoesNotMatterAndBytesLoseNothing() throws Exception {
        for (int seed : TestSize.seeds(0, TestSize.of(16, 500))) {
            Cluster cluster = new Cluster(seed);
            for (int step = 0; step < STEPS / 3; step++) {
                cluster.step();
                Roster merged = cluster.nodes[0].merge(cluster.nodes[1]);
                assertThat(merged)
                        .isEqualTo(cluster.nodes[1].merge(cluster.nodes[0]))
                        .isEqualTo(merged.merge(cluster.nodes[0]))
                        .isEqualTo(Roster.decode(merged.encode()));
            }
        }
    }
}

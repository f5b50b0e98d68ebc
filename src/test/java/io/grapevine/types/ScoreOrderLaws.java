package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.TestSize;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares an order that is large enough for changes to wait with a {@link TreeSet}. */
final class ScoreOrderLaws {

    private static List<ScoredMember> members(ScoreOrder order) {
        Tree<ScoredMember> tree = order.tree();
        assertThat(Tree.isBalanced(tree)).isTrue();
        List<ScoredMember> members = new ArrayList<>();
        Tree.visit(tree, 0, Tree.size(tree), members::add);
        return members;
    }

    private static ScoredMember member(int number) {
        return new ScoredMember(("member-" + number).repeat(number % 101 == 0 ? 40 : 1).getBytes(StandardCharsets.US_ASCII), Math.floorDiv(number, 3));
    }

    @Test
    void showsEachChangeAndLeavesEarlierVersionsAlone() {
        for (int seed : TestSize.seeds(0, TestSize.of(2, 12))) {
            SplittableRandom random = new SplittableRandom(seed);
            int range = 3 * ScoreOrder.LEAST_MEMBERS;
            TreeSet<ScoredMember> oracle = new TreeSet<>();
            random.ints(2L * ScoreOrder.LEAST_MEMBERS, 0, range).forEach(number -> oracle.add(member(number)));
            ScoreOrder order = new ScoreOrder(Tree.of(List.copyOf(oracle)));
            for (int round = 0; round < 30; round++) {
                ScoreOrder earlier = order;
                List<ScoredMember> before = List.copyOf(oracle);
                // In a narrow part, members change several times, and leaves fill up or become empty.
                int width = random.nextBoolean() ? range : 1 + random.nextInt(200);
                int from = random.nextInt(range - width + 1);
                int removedOfTen = random.nextInt(11);
                for (int left = random.nextInt(random.nextBoolean() ? 8 : 3 * ScoreOrder.MAX_WAITING); left > 0; left--) {
                    ScoredMember member = member(from + random.nextInt(width));
                    if (random.nextInt(10) < removedOfTen) {
                        oracle.remove(member);
                        order = order.without(member);
                    } else {
                        oracle.add(member);
                        order = order.with(member);
                    }
                }
                assertThat(members(order)).as("seed %d, round %d", seed, round).isEqualTo(List.copyOf(oracle));
                assertThat(members(earlier)).as("seed %d, before round %d", seed, round).isEqualTo(before);
                order = random.nextBoolean() ? order.applied() : order;
            }
        }
    }
}

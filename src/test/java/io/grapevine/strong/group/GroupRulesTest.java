package io.grapevine.strong.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.strong.group.GroupReport.Presence;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules as a table. A group is written as its lineage and generation, one letter for each of the voters n1, n2, … (Present, Absent, Gone, Disk lost), and its
 * properties. Unless these say otherwise, it is on disk, established, has writes, and is known only from disks.
 */
final class GroupRulesTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            first start                        |                                  |                                  |         | found
            first start, not the founder       |                                  |                                  | behind  | stay
            first start, a node is missing     |                                  |                                  | missing | await nodes [n9]
            first start, unreadable files      |                                  |                                  | damaged | await disks [n9]
            a new node meets a leader          |                                  | x1 PPA leader                    |         | join x1
            a new node meets a minority        |                                  | x1 PAA                           |         | await nodes [n2, n3]
            a quorum is present                | x1 PPD                           |                                  |         | stay
            the quorum may return              | x1 PAD                           |                                  |         | await nodes [n2, n3 (running without its log)]
            most disks are lost                | x1 PDD                           |                                  |         | await disks [n2, n3]
            most disks are lost, no write yet  | x1 PDD empty                     |                                  |         | found
            one of two disks has every write   | x1 PD                            |                                  |         | found
            most voters had no disk            | x1 PGG memory                    |                                  |         | found
            the last voter may be ahead        | x1 AGG memory                    |                                  |         | await nodes [n1]
            another member may be ahead        | x1 PGG memory                    |                                  | missing | await nodes [n9]
            a loading node may be ahead        | x1 PGG memory                    |                                  | loading | await loads [n9]
            no write meets writes              | y1 PPP leader running empty      | x1 PAA                           |         | join x1
            writes meet no write               | x1 PAA                           | y1 PPP leader running empty      |         | stay
            two groups without writes          | y1 P leader running empty        | x1 PP leader running empty       |         | join x1
            two histories, the running quorum  | x1 DPP leader running            | y1 P leader running              |         | choice, serves
            two histories, the smaller quorum  | y1 P leader running              | x1 DPP leader running            |         | choice, waits
            two histories, back from disks     | x1 PPP leader                    | y1 P leader running              |         | choice, waits
            two histories, neither has run     | x1 PPP leader                    | y1 PDD                           |         | choice, waits
            two histories without disks        | x1 GGG memory running            | y1 PPP leader running memory     |         | choice, waits
            two histories of a pair with disks | y1 P leader running alone        | x2 P leader running alone        |         | choice, waits
            the same without disks             | y1 P leader running alone memory | x2 P leader running alone memory |         | join x2
            the next generation                | x1 PGG                           | x2 P leader new                  |         | join x2
            its founder                        | x2 P leader new                  | x1 PGG                           |         | stay
            a generation beside a quorum       | x1 GPP leader running            | x2 P leader running              |         | choice, serves
            a needless generation              | x2 P leader new                  | x1 GPP leader running            |         | join x1
            a pair after a partition           | x2 P leader running alone        | x3 P leader running alone        |         | join x3
            an operator has recovered          | x1 GPP leader running            | x2 P forced                      |         | join x2
            the recovered side                 | x2 P forced                      | x1 GPP leader running            |         | stay
            """)
    void decides(String situation, @Nullable String own, @Nullable String other, @Nullable String nodes, String expected) {
        List<GroupReport> groups = Stream.of(own, other).filter(Objects::nonNull).map(GroupRulesTest::group).toList();
        Census census = new Census(own == null ? null : groups.get(0), groups, "missing".equals(nodes) ? List.of("n9") : List.of(),
                "loading".equals(nodes) ? List.of("n9") : List.of(), "damaged".equals(nodes) ? List.of("n9") : List.of(), !"behind".equals(nodes));

        assertThat(describe(GroupRules.decide(census))).as(situation).isEqualTo(expected);
    }

    @Test
    void ofAnyTwoGroupsAtMostOneGivesWayAndNeverAHistoryOnDiskToAnotherHistory() {
        for (GroupReport one : allGroups("x1")) {
            for (GroupReport other : Stream.concat(allGroups("y1").stream(), allGroups("x2").stream()).toList()) {
                Decision first = GroupRules.decide(new Census(one, List.of(one, other), List.of(), List.of(), List.of(), true));
                Decision second = GroupRules.decide(new Census(other, List.of(other, one), List.of(), List.of(), List.of(), true));
                boolean isProtected = one.isOnDisk() && one.hasWrites() && one.group().lineage() != other.group().lineage();

                if (first instanceof Decision.Join && (isProtected || second instanceof Decision.Join)
                        || first instanceof Decision.AwaitChoice && first.mayServe() && second.mayServe()) {
                    throw new AssertionError(one + " decides " + first + ", and " + other + " decides " + second);
                }
            }
        }
    }

    private static List<GroupReport> allGroups(String name) {
        List<String> texts = List.of(name + " PP", name + " PAA", name + " PGD");
        for (String property : List.of("leader", "running", "empty", "memory", "alone", "new")) {
            texts = texts.stream().flatMap(text -> Stream.of(text, text + " " + property)).toList();
        }
        return texts.stream().map(GroupRulesTest::group).toList();
    }

    private static GroupReport group(String text) {
        List<String> words = List.of(text.split(" "));
        int lineage = text.charAt(0);
        int generation = text.charAt(1) - '0';
        SortedMap<String, Presence> voters = new TreeMap<>();
        words.get(1).chars().forEach(letter -> voters.put("n" + (voters.size() + 1), Presence.values()["PAGD".indexOf(letter)]));
        Group group = new Group(generation, 0, new Voter("n1", new Origin(lineage, generation), 0, true), lineage, words.contains("forced") ? generation : 0);
        return new GroupReport(group, voters, List.of("n1"), words.contains("leader"), !words.contains("memory"), !words.contains("empty"), !words.contains("new"),
                words.contains("running"), words.contains("alone"));
    }

    private static String describe(Decision decision) {
        if (decision instanceof Decision.Join join) {
            return "join " + (char) join.group().lineage() + join.group().generation();
        } else if (decision instanceof Decision.AwaitNodes nodes) {
            return "await nodes " + nodes.names();
        } else if (decision instanceof Decision.AwaitLoads loads) {
            return "await loads " + loads.names();
        } else if (decision instanceof Decision.AwaitDisks disks) {
            return "await disks " + disks.names();
        } else if (decision instanceof Decision.AwaitChoice) {
            return decision.mayServe() ? "choice, serves" : "choice, waits";
        }
        return decision instanceof Decision.Found ? "found" : "stay";
    }
}

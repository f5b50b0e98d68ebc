package io.grapevine.strong.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.strong.group.GroupReport.Presence;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.LastWrite;
import io.grapevine.strong.wire.LogMark;
import io.grapevine.strong.wire.Position;
import io.grapevine.strong.wire.RecoveryPoint;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import java.util.Map;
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
 *
 * <p>A forced group has continued x1 from its last write. A later write to x1 was long before that recovery
 * ({@code early}), shortly before it ({@code doubtful}), after it ({@code late}), or at an unknown time.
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
            the recovered side has writes      | x1 GPP leader running            | x2 P forced written              |         | join x2
            writes that were given up          | x1 GPP leader running early      | x2 P forced written              |         | join x2
            writes in doubt                    | x1 GPP leader running doubtful   | x2 P forced written              |         | choice, waits
            writes of the previous release     | x1 GPP leader running unknown    | x2 P forced written              |         | choice, waits
            both sides have writes             | x1 GPP leader running late       | x2 P leader forced written       |         | choice, waits
            the same on the recovered side     | x2 P leader forced written       | x1 GPP leader running late       |         | choice, waits
            the same without disks             | x1 GPP leader memory late        | x2 P forced written memory       |         | choice, waits
            the config accepts the loss        | x1 GPP leader running late alone | x2 P forced written alone        |         | join x2
            only the given-up side has writes  | x2 P leader forced               | x1 GPP leader running late       |         | join x1
            that side stays                    | x1 GPP leader running late       | x2 P leader forced               |         | stay
            that side has no leader            | x2 P leader forced               | x1 GPA late                      |         | choice, waits
            two recoveries with writes         | x2 P leader forced written       | x2 P leader forced written twin  |         | choice, waits
            two recoveries, one with writes    | x2 P leader forced               | x2 P leader forced written twin  |         | join x2
            the one with writes                | x2 P leader forced written twin  | x2 P leader forced               |         | stay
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

    @Test
    void afterARecoveryAtMostOneGroupGivesWayAndNeverOneWithLaterWrites() {
        List<String> texts = Stream.of("x1 PP", "x1 PP early", "x1 PP late", "x2 P forced", "x2 P forced twin",
                        "x2 P forced written", "x2 P forced written twin")
                .flatMap(text -> Stream.of(text, text + " leader", text + " leader running memory"))
                .toList();
        for (String text : texts) {
            for (String otherText : texts) {
                GroupReport one = group(text);
                GroupReport other = group(otherText);
                if (!one.group().equals(other.group()) && decide(one, other) instanceof Decision.Join) {
                    assertThat(text).as("gives way to " + otherText).doesNotContain("late", "written");
                    assertThat(decide(other, one)).as(text + ", " + otherText).isNotInstanceOf(Decision.Join.class);
                }
            }
        }
    }

    private static Decision decide(GroupReport own, GroupReport other) {
        return GroupRules.decide(new Census(own, List.of(own, other), List.of(), List.of(), List.of(), true));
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
        Origin founder = new Origin(lineage, 10 * generation + (words.contains("twin") ? 5 : 0));
        Group group = new Group(generation, 0, new Voter("n1", founder, 0, true), lineage,
                words.contains("forced") ? generation : 0);
        return new GroupReport(group, voters, List.of("n1"), words.contains("leader"), !words.contains("memory"), !words.contains("empty"), !words.contains("new"),
                words.contains("running"), words.contains("alone"), branch(group, words));
    }

    /** Each recovery is at the time 0. */
    private static Branch branch(Group group, List<String> words) {
        LogMark fork = new LogMark(new Group(1, 0, new Voter("n1", new Origin('x', 10), 0, true)).tag(),
                new Position(1, 1, 5));
        Map<String, Long> times = Map.of("early", -RecoveryPoint.DOUBT_MILLIS - 1, "doubtful", -1_000L, "late", 1L,
                "written", 1L, "unknown", LastWrite.UNKNOWN_MILLIS);
        LogMark end = new LogMark(group.tag(), new Position(group.generation(), 1, 9));
        LastWrite lastWrite = words.stream().filter(times::containsKey).findFirst()
                .map(word -> new LastWrite(end, Objects.requireNonNull(times.get(word))))
                .orElse(new LastWrite(fork, -2_000));
        return new Branch(group, end.position(), lastWrite, 1,
                group.isForced() ? new RecoveryPoint(group, fork.groupTag(), 1, List.of(fork)) : null);
    }

    private static String describe(Decision decision) {
        return switch (decision) {
            case Decision.Join join -> "join " + (char) join.group().lineage() + join.group().generation();
            case Decision.AwaitNodes nodes -> "await nodes " + nodes.names();
            case Decision.AwaitLoads loads -> "await loads " + loads.names();
            case Decision.AwaitDisks disks -> "await disks " + disks.names();
            case Decision.AwaitChoice _ -> decision.mayServe() ? "choice, serves" : "choice, waits";
            default -> decision instanceof Decision.Found ? "found" : "stay";
        };
    }
}

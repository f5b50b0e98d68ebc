package io.grapevine.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How {@code grapevine cluster} prints the states that are hard to cause on real nodes. {@code StrongHealthTest} has those that are not. */
final class StrongLinesTest {

    private static List<String> lines(String cluster) {
        return StrongLines.of(ClusterClient.json(cluster).get("strong"));
    }

    @Test
    void printsNothingWithoutStrongKeys() {
        assertThat(lines("{}")).isEmpty();
    }

    @Test
    void printsLagAndDiskProblems() {
        assertThat(lines("""
                {"strong":{"leader":"a","term":4,"state":"at-risk","summary":"Summary","problem":"a prefix waits","voterStates":[
                  {"name":"a","state":"in-step"},
                  {"name":"b","state":"lagging","lagRecords":120,"lagSeconds":3},
                  {"name":"c","state":"disk-failing","diskProblem":"No space left on device"}]}}""")).containsExactly("", "Summary.", "Note: a prefix waits.",
                "VOTER  ROLE             STATE",
                "a      leader (term 4)  in sync",
                "b                       lagging by 120 records, " + Units.seconds(3),
                "c                       disk failing: No space left on device");
    }
}

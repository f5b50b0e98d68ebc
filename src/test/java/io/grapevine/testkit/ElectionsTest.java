package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ElectionsTest {

    private static String event(String second, String node, int term, int generation) {
        return "2026-01-01T00:00:" + second + ".000Z INFO  [" + node + "] Node: this node leads the strong keys in term " + term + " of generation " + generation
                + " event=strong-leader\n";
    }

    @Test
    void termsWithoutALeaderCountForTheNextElection() {
        Elections elections = new Elections();
        elections.read(event("01", "a", 1, 1) + event("20", "a", 6, 1) + event("30", "a", 1, 2), Duration.ZERO);
        elections.read("another line\n" + event("50", "b", 5, 1), Duration.ofSeconds(40));
        assertThat(elections.summary()).isEqualTo("elections: 2; 1 needed 1 term; 1 needed 4 terms");
        assertThat(elections.worst(5)).singleElement().hasToString("b won term 5 at 2026-01-01T00:00:10Z and needed 4 terms");
    }
}

package io.grapevine.ops.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.roster.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LayoutCheckTest {

    private static final int SEAT_IN = 2;

    /** Each letter is the region of a seat, and a dash is a seat without one. */
    @ParameterizedTest
    @CsvSource({
        "-, ''",
        "--, Add a third node.",
        "ab, Add a third node.",
        "---, ''",
        "aa-, ''",
        "aaabb, Add a third node to that region.",
        "aaabbb, Add a node in a third region.",
        "aaabbbc, ''",
        "aaaa, ''"
    })
    void namesTheLayoutsInWhichOneFailureEndsAMajority(String regions, String advice) {
        assertThat(examine(regions, Check.FRAGILE_MAJORITY).map(Finding::advice).collect(Collectors.joining()))
                .isEqualTo(advice);
    }

    @ParameterizedTest
    @CsvSource({"a, ''", "aaa, ''", "ab-, ''", "aaabbb, ''", "abc, n0 n1 n2", "aaabbbc, n6"})
    void namesEachSeatThatIsAloneInItsRegion(String regions, String names) {
        assertThat(examine(regions, Check.LONE_REGION)
                        .flatMap(finding -> finding.nodes().stream())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(names);
    }

    private static Stream<Finding> examine(String regions, Check check) {
        List<Row> rows = new ArrayList<>();
        for (String region : regions.split("", regions.length())) {
            Row.Status status = new Row.Status(0, 0, 0, region.replace("-", ""), false);
            rows.add(new Row("n" + rows.size(), SEAT_IN, 0, status, 0, 0));
        }
        List<Finding> findings = new ArrayList<>();
        LayoutCheck.examine(rows, findings);
        return findings.stream().filter(finding -> finding.code().equals(check.code()));
    }
}

package io.grapevine.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReportTest {

    @Test
    void theManualAndTheChartShowTheStoredResults() throws IOException {
        ReportCommand.files().forEach((file, text) -> assertThat(file).as("the benchmark command 'report' rewrites this file").usingCharset(UTF_8).hasContent(text));
    }

    @Test
    void aTableShowsMediansRangesAndTheNumberOfRounds() {
        ResultTable table = new ResultTable();
        for (double lost : List.of(0.0, 1_200.0, 0.0)) {
            table.add("a", "lost", lost);
            table.add("b", "ms", 0.004);
        }
        ObjectNode document = Results.document().put("date", "2026-01-02");
        table.finish(document, "Two rows.");
        assertThat(ResultTable.markdown(document)).isEqualTo("""
                | | lost | ms |
                |---|---|---|
                | a | 0 (0 to 1,200) | |
                | b | | 0.004 |

                Two rows.
                Medians and ranges of 3 rounds, on 2026-01-02.
                """);
    }
}

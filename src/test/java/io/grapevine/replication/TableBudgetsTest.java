package io.grapevine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.BytePatch;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.replication.receive.AnnouncedKills;
import io.grapevine.replication.receive.EarlyDifferences;
import io.grapevine.replication.send.PendingChange;
import io.grapevine.store.block.LargeDifference;
import io.grapevine.testkit.LoneNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tables whose rows vary in size are limited by their total size, too. */
final class TableBudgetsTest {

    private static final Now NOW = new Now(1, 1);

    @Test
    void earlyDifferencesAreLimitedInBytes() {
        EarlyDifferences edits = new EarlyDifferences();
        LargeDifference difference = new LargeDifference(10, new BytePatch(new byte[1]), new byte[EarlyDifferences.MAX_BYTES / 32], 0);
        assertThat(IntStream.range(2, 100)
                .filter(i -> edits.add(NOW, LoneNode.ADDRESS, new Edit(dot(i), 1, 0, 1, dot(1), difference, 100, List.of(), 0)))).hasSize(32);
    }

    @Test
    void theVersionsOfAHotKeyAreLimitedByTheirDots() {
        AnnouncedKills kills = new AnnouncedKills();
        int count = 2_000;
        for (int i = 2; i <= count; i++) {
            kills.add(NOW, dot(i), List.of(dot(i - 1)));
        }
        assertThat(IntStream.rangeClosed(2, count).filter(i -> kills.first(dot(i)) != null))
                .hasSize(AnnouncedKills.MAX_DOTS / PendingChange.MAX_KILLS);
        assertThat(kills.first(dot(count))).isEqualTo(dot(1));
    }

    private static Dot dot(int number) {
        return new Dot(new Origin(1, 1), number);
    }
}

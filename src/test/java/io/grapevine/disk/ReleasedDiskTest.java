package io.grapevine.disk;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.node.NodeEvent;
import io.grapevine.roster.Roster;
import io.grapevine.roster.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the files of a node of release 1dbdba4e, whose only peer had stopped. Never change these files. */
final class ReleasedDiskTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/disk-1dbdba4e");

    private final Path directory;
    private final Machine machine;

    ReleasedDiskTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        machine = new Machine(directory, 1);
        for (String name : List.of("node-1.roster", "node-1.3.snapshot")) {
            String hex = Files.readString(GOLDEN.resolve(name + ".hex")).replaceAll("\\s", "");
            Files.write(directory.resolve(name), HexFormat.of().parseHex(hex));
        }
    }

    @Test
    void theRosterBelongsToItsSnapshotAndHasTheAbsentPeer() throws IOException {
        List<NodeEvent> events = new ArrayList<>();
        byte[] bytes =
                new RosterStore(new SnapshotSettings(directory, "node-1", "golden", 1, false), events::add).load();
        assertThat(events).isEmpty();
        Roster roster = Roster.decode(requireNonNull(bytes));
        List<Row> rows = machine.driver.call((node, now) -> {
            node.restoreRoster(now, roster, null);
            return node.roster().rows();
        });
        assertThat(rows)
                .map(row -> row.name() + " " + row.seat() + " " + row.run() + " " + row.presence())
                .containsExactly("node-1 IN RUNNING PRESENT", "node-2 IN STOPPED LOST");
        assertThat(rows.get(1).status()).isEqualTo(new Row.Status(6, 0x01a2_da1a_0c43_2125L, 0, "eu", false));
        assertThat(roster.encode()).isEqualTo(bytes);
    }

    @Test
    void theSnapshotHasItsEntryAndTellsOfOtherMembers() throws IOException {
        new SnapshotLoader(machine.driver, machine.section, "golden", machine.counters)
                .load(new SnapshotFiles(directory, "node-1"), () -> false);
        assertThat(machine.shown()).isEqualTo(Map.of("kept", "text"));
        assertThat(machine.map().lapsed().isShared()).isTrue();
    }
}

package io.grapevine.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class BackupInputTest {

    private static final int MIB = 1 << 20;

    @Test
    void theCopyStopsBeforeItUsesUpTheMemory() {
        ByteArrayInputStream in = new ByteArrayInputStream(new byte[30 * MIB]);

        // Each copied byte takes one of 28 free MiB.
        assertThatThrownBy(() -> BackupInput.copy(in, Map.of(), () -> in.available() - 2L * MIB))
                .hasMessageContainingAll("memory limit", "a pod of its own", "Nothing was changed");
        assertThat(in.available()).isBetween(8 * MIB, 26 * MIB);
    }

    @Test
    void aRefusedRestoreReadsAllOfItsInput() {
        ByteArrayInputStream in = new ByteArrayInputStream(new byte[3 * MIB]);
        StringWriter errors = new StringWriter();
        CommandContext context =
                new CommandContext(Map.of(), in, OutputStream.nullOutputStream(), false, new PrintWriter(errors));

        assertThat(new CommandLine(new RestoreCommand(context)).execute("-", "--database=-1"))
                .isEqualTo(ExitStatus.USAGE);
        assertThat(errors.toString()).contains("--database is -1");
        assertThat(in.available()).isZero();
    }

    @Test
    void readingStopsWhenTheNodeHasGrown() throws IOException {
        AtomicLong free = new AtomicLong(40 * MIB);
        try (BackupInput input = BackupInput.copy(new ByteArrayInputStream(new byte[2 * MIB]), Map.of(), free::get)) {
            assertThat(input.read().readAllBytes()).hasSize(2 * MIB);

            free.set(4 * MIB);
            assertThatThrownBy(() -> input.read().readAllBytes()).hasMessageContaining("memory limit");
        }
    }
}

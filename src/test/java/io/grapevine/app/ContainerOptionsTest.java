package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ContainerOptionsTest {

    private static final long GIB = 1L << 30;

    @Test
    void theSizesFollowFromTheLimit() {
        assertThat(ContainerOptions.of(GIB, List.of("-Dx=y")))
                .containsExactly("-Xmx704m", "-XX:MaxDirectMemorySize=128m");
        assertThat(ContainerOptions.of(GIB / 4, List.of()))
                .contains("-Xmx104m", "-XX:MaxDirectMemorySize=16m", "-XX:+UseSerialGC");
        assertThat(ContainerOptions.of(Long.MAX_VALUE, List.of())).isEmpty();
    }

    @Test
    void theOptionsOfTheUserWin() {
        assertThat(ContainerOptions.of(GIB, List.of("-Xmx500m"))).noneMatch(option -> option.startsWith("-Xmx"));
        assertThat(ContainerOptions.of(GIB, List.of("-XX:MaxRAMPercentage=60", "-XX:MaxDirectMemorySize=64m")))
                .noneMatch(option -> option.startsWith("-Xmx"))
                .endsWith("-XX:MaxRAMPercentage=60", "-XX:MaxDirectMemorySize=64m");
        assertThat(ContainerOptions.of(GIB / 4, List.of("-Dgrapevine.socketBufferBytes=0")))
                .endsWith("-Dgrapevine.socketBufferBytes=0");
        assertThat(ContainerOptions.of(GIB, List.of("-Xms800m"))).startsWith("-XX:MaxRAMPercentage=68");
    }

    @Test
    void theDescriptionAddsUpToTheLimit() {
        assertThat(MemoryShares.describe(GIB, 704L << 20, 422L << 20, 128L << 20, 2))
                .isEqualTo("of the limit of 1024 MiB, the heap has 704 MiB, of which entries may take 422; network"
                        + " buffers have 128, and the JVM with its threads (2 event loops) has 192");
    }
}

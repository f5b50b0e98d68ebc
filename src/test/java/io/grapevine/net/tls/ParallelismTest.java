package io.grapevine.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ParallelismTest {

    @ParameterizedTest
    @CsvSource({"96, 563, 128, 8", "96, 128, 128, 4", "96, 8192, 8192, 96", "4, 563, 128, 4",
            "96, 32, 8, 2", "1, 32, 8, 1"})
    void followsTheScarcestResource(int available, long heapMebibytes, long directMebibytes, int expected) {
        assertThat(Parallelism.processors(available, heapMebibytes << 20, directMebibytes << 20)).isEqualTo(expected);
    }
}

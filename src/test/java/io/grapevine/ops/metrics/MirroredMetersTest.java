package io.grapevine.ops.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

final class MirroredMetersTest {

    @Test
    void aMeterThatIsAddedWhileTheNodeStopsDoesNotStay() {
        SimpleMeterRegistry node = new SimpleMeterRegistry();
        SimpleMeterRegistry program = new SimpleMeterRegistry();
        MirroredMeters mirrors = new MirroredMeters(node, program, "one", () -> {});
        node.counter("grapevine.first");
        assertThat(program.getMeters()).hasSize(1);
        program.config().onMeterAdded(meter -> mirrors.close());
        node.counter("grapevine.second");
        assertThat(program.getMeters()).isEmpty();
    }
}

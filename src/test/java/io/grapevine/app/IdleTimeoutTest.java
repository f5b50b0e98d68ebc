package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.config.NodeConfig;
import org.junit.jupiter.api.Test;

/** {@code http.idleTimeout} reaches the HTTP port. {@code HttpLimitsTest} shows that the port obeys its settings. */
final class IdleTimeoutTest {

    @Test
    void theDefaultIsAMinute() {
        assertThat(PartSettings.http(NodeConfig.builder("a").build().http()).idleTimeoutMillis()).isEqualTo(60_000);
    }

    @Test
    void itCanBeRaisedButNotLowered() {
        assertThat(idleMillis("620s")).isEqualTo(620_000);
        assertThatThrownBy(() -> idleMillis("59s")).hasMessageContainingAll("http.idleTimeout", "59s", "allowed: ");
    }

    private static int idleMillis(String timeout) {
        NodeConfig config = NodeConfig.builder("a").set("http.idleTimeout", timeout).build();
        return PartSettings.http(config.http()).idleTimeoutMillis();
    }
}

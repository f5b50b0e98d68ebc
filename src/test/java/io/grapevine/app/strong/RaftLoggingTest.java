package io.grapevine.app.strong;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.grapevine.Grapevine;
import io.grapevine.config.NodeConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

final class RaftLoggingTest {

    @ParameterizedTest
    @CsvSource({", OFF", "ERROR, ERROR"})
    void anEmbeddedNodeTurnsOffTheLogOfMicroRaftUnlessTheProgramHasSetItsLevel(@Nullable String set, String expected) {
        Logger raft = (Logger) LoggerFactory.getLogger("io.microraft");
        Level before = raft.getLevel();
        raft.setLevel(set == null ? null : Level.toLevel(set));
        try {
            Grapevine.start(NodeConfig.builder("one")
                            .gossip("127.0.0.1", 0)
                            .maxBytes(16 << 20)
                            .build())
                    .close();
            assertThat(((Logger) LoggerFactory.getLogger("io.microraft.impl.RaftNodeImpl")).getEffectiveLevel())
                    .hasToString(expected);
        } finally {
            raft.setLevel(before);
        }
    }
}

package io.grapevine.redis.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.redis.failover.Presence.Format;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class PresenceTest {

    private static final Presence PRESENCE = new Presence("db", 6379, 26_379, 56_380, true, 7, "nöde");

    @Test
    void theBasicFormatHasTheBytesOfThePreviousRelease() {
        ByteBuffer released = ByteBuffer.wrap(HexFormat.of().parseHex("18eb670b0100000000000000076462"));
        assertThat(PRESENCE.encode(Format.BASIC)).isEqualTo(released);
        assertThat(Presence.decode(Format.BASIC, released)).isEqualTo(new Presence("db", 6379, 26_379, 0, true, 7, ""));
    }

    @Test
    void theFormatWithRolesKeepsAllFieldsAndRefusesTooFewBytes() {
        ByteBuffer bytes = PRESENCE.encode(Format.WITH_ROLES);
        assertThat(Presence.decode(Format.WITH_ROLES, bytes.duplicate())).isEqualTo(PRESENCE);
        for (int length = 0; length < bytes.remaining() - PRESENCE.host().length(); length++) {
            assertThat(Presence.decode(Format.WITH_ROLES, bytes.slice(0, length))).isNull();
        }
    }
}

package io.grapevine.replication.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.BirthQuery;
import io.grapevine.replication.Side;
import org.junit.jupiter.api.Test;

final class ReplicationOutputTest {

    private static final int TOO_MANY = 10;

    private final Side side = new Side(1);

    @Test
    void whatFindsTheWayOutFullIsDroppedAndCounted() {
        ReplicationMessage message = new BirthQuery(1, 0, 0, 0, 0);
        for (int i = 0; i < ReplicationOutput.MAX_MESSAGES + TOO_MANY; i++) {
            side.wire.send(Side.address(2), message);
        }
        assertThat(side.messages()).hasSize(ReplicationOutput.MAX_MESSAGES);
        assertThat(side.counters.messagesDropped()).isEqualTo(TOO_MANY);
    }
}

package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import org.junit.jupiter.api.Test;

final class SessionTest {

    private static final Origin ORIGIN = new Origin(1, 1);

    private static SeenKey seen(long key, long timestamp) {
        return new SeenKey(key, new Dot(ORIGIN, timestamp), false, timestamp);
    }

    @Test
    void theKeyThatWasNotSeenForLongestMakesRoom() {
        Session session = Session.EMPTY;
        for (int i = 1; i <= Session.MAX_KEYS; i++) {
            session = session.with(seen(i, i));
        }
        session = session.with(seen(1, 100)).with(seen(99, 101));
        assertThat(session.keys()).hasSize(Session.MAX_KEYS);
        assertThat(session.of(1)).isEqualTo(seen(1, 100));
        assertThat(session.of(2)).isNull();
        assertThat(session.of(3)).isEqualTo(seen(3, 3));
    }

    @Test
    void requestsThatWereSentAtTheSameTimeAddUp() {
        Session before = Session.EMPTY.with(seen(1, 1)).with(seen(2, 2));
        Session one = before.with(seen(1, 7)).with(seen(3, 8));
        Session other = before.with(seen(2, 9)).with(seen(1, 5));
        for (Session both : new Session[] {one.and(other), other.and(one)}) {
            assertThat(both.keys()).containsExactlyInAnyOrder(seen(1, 7), seen(2, 9), seen(3, 8));
        }
    }
}

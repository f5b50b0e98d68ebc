package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.node.ClusterView;
import io.grapevine.node.Readiness;
import io.grapevine.node.Staleness;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.replication.common.ReplicationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class StalenessLogTest {

    private final List<MemberRecord> members = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final ClusterView view = new ClusterView(
            member(0, "east", MemberState.ALIVE),
            true,
            new Readiness(true, ""),
            members,
            0,
            0,
            0,
            0,
            new TreeMap<>(),
            List.of());
    private final StalenessLog log = new StalenessLog(view::whyNotSynchronous, event -> events.add(event.kind()));

    private static MemberRecord member(int number, String region, MemberState state) {
        return new MemberRecord(
                "n" + number,
                new Origin(7, number),
                1,
                new Address("127.0.0.1", 7946),
                "",
                1,
                true,
                state,
                null,
                new MemberTraits(0, List.of("region=" + region)));
    }

    private void stay(Staleness staleness, int seconds) {
        for (int i = 0; i < seconds; i++) {
            log.onSecond(staleness);
        }
    }

    @Test
    void aStartAndAShortLapseAreNotLogged() {
        stay(Staleness.ISOLATED, 5);
        stay(Staleness.LOADING, 100);
        stay(Staleness.FRESH, 1);
        stay(Staleness.CATCHING_UP, 1);
        stay(Staleness.FRESH, 1);
        assertThat(events).isEmpty();
    }

    @Test
    void aFlappingNodeLogsOnceAMinuteAndItsLastStateIsNotLost() {
        for (int i = 0; i < 10; i++) {
            stay(Staleness.FRESH, 2);
            stay(Staleness.ISOLATED, 3);
        }
        assertThat(events).containsExactly("node-stale", "node-fresh");
        stay(Staleness.ISOLATED, 600);
        assertThat(events).containsExactly("node-stale", "node-fresh", "node-stale");
    }

    @Test
    void onlyLivingMembersOfTheRegionCountTowardsTheLimitOfSynchronousWrites() {
        for (int i = 0; i < ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS; i++) {
            members.add(member(i, "east", MemberState.ALIVE));
        }
        members.add(member(1_000, "west", MemberState.ALIVE));
        members.add(member(1_001, "east", MemberState.LEFT));
        stay(Staleness.FRESH, 60);
        assertThat(events).isEmpty();

        members.add(member(1_002, "east", MemberState.ALIVE));
        stay(Staleness.FRESH, 60);
        members.remove(1);
        stay(Staleness.FRESH, 60);
        assertThat(events).containsExactly("writes-async", "writes-sync");
    }
}

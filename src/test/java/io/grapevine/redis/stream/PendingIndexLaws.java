package io.grapevine.redis.stream;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.stream.StreamGroup.Changes;
import io.grapevine.redis.stream.StreamGroup.Pending;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import io.grapevine.types.Write;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The index of pending entries by consumer agrees with the entries, after any change at the leader or at a follower. */
final class PendingIndexLaws {

    private static final int IDS = 400;
    /** Some names begin with others. */
    private static final List<ByteName> CONSUMERS = Stream.of("", "a", "ab", "b").map(name -> new ByteName(bytes(name))).toList();
    private static final List<StreamGroup> GROUPS = Stream.of("g", "gg").map(name -> new StreamGroup(bytes(name), StreamId.ZERO, 0)).toList();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void agreesWithThePendingEntries() {
        SplittableRandom random = new SplittableRandom(1);
        StreamValue leader = StreamValue.EMPTY;
        StreamValue follower = StreamValue.EMPTY;
        for (int step = 1; step <= 300; step++) {
            Write write = new Write(new Origin(1, 1), step, step > 1);
            StreamGroup group = GROUPS.get(random.nextInt(GROUPS.size()));
            Changes changes = new Changes();
            // The index grows beyond the size from which it is maintained, and shrinks again.
            boolean grows = step % 150 < 50;
            for (int i = 0; i < (grows ? 10 : 40); i++) {
                StreamId id = new StreamId(random.nextInt(IDS), 0);
                if (grows || random.nextInt(20) == 0) {
                    changes.put(group, new Pending(id, CONSUMERS.get(random.nextInt(CONSUMERS.size())), step, 1));
                } else {
                    changes.remove(group, id);
                }
            }
            StreamValue after = changes.apply(leader, write).add(write, new StreamId(step, 0), List.of(bytes("f"), bytes("v"))).trim(write, step % 2);
            follower = (StreamValue) requireNonNull(follower.changed(requireNonNull(after.changesSince(leader, Integer.MAX_VALUE))));
            leader = after;
            check(leader, group, new StreamId(random.nextInt(IDS), 0));
            check(follower, group, StreamId.ZERO);
        }
    }

    private static void check(StreamValue stream, StreamGroup group, StreamId from) {
        List<Pending> all = group.pending(stream, StreamId.ZERO, Long.MAX_VALUE, one -> true);
        assertThat(group.pendingCounts(stream)).isEqualTo(all.stream().collect(Collectors.groupingBy(Pending::consumer, Collectors.counting())));
        for (ByteName consumer : CONSUMERS) {
            assertThat(group.pendingOf(stream, consumer, from, 20)).isEqualTo(group.pending(stream, from, 20, one -> one.consumer().equals(consumer)));
        }
    }
}

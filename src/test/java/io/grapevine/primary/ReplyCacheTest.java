package io.grapevine.primary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.crdt.Entry;
import io.grapevine.driver.NodeDriver;
import io.grapevine.primary.ReplyCache.Outcome;
import io.grapevine.primary.ReplyCache.State;
import io.grapevine.replication.HeldWrites;
import io.grapevine.testkit.LoneNode;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a primary says of commands whose replies were lost. {@code OneWriterIT} loses them for real. */
final class ReplyCacheTest {

    private static final int MAX_CACHE_BYTES = 64_000;
    private static final byte[] VALUE = {1};

    private final LoneNode node = new LoneNode();
    private final NodeDriver driver = node.driver();
    private final Cache cache = new Cache(driver, new CacheSettings(MAX_CACHE_BYTES, Long.MAX_VALUE));
    private final ByteKeyCache keys = ByteKeyCache.of(cache);
    private final HeldWrites writes = driver.call((running, now) -> running.heldWrites());
    private final ReplyCache replies = new ReplyCache(driver, new Prefixes(List.of("bull:", "@1")), MAX_CACHE_BYTES, MAX_CACHE_BYTES);
    private final Slots slots = new Slots("other");

    private RequestId take(int count) {
        RequestId id = slots.take(count);
        assertThat(id).isNotNull();
        return id;
    }

    private RecordedRequest record(RequestId id) {
        return new RecordedRequest(replies, writes, 0, id);
    }

    /** Runs a command as a primary does. Returns whether it has run. */
    private boolean run(RecordedRequest request, Runnable command, String allReplies) {
        request.onCommand();
        return keys.atomically(() -> keys.oneWriterKeys().run(() -> {}, () -> {
            if (!request.begin()) {
                return false;
            }
            command.run();
            request.end(mostBytes -> allReplies.getBytes(UTF_8));
            return true;
        }));
    }

    private void write() {
        cache.put("bull:a", VALUE);
    }

    private String settle(RequestId id) {
        Outcome outcome = keys.atomically(() -> replies.settle(replies.key(0, id), id.number()));
        return outcome.state() == State.ANSWERED ? UTF_8.decode(outcome.replies()).toString() : outcome.state().name();
    }

    @Test
    void knowsTheRepliesOnceTheLastCommandHasRun() {
        RequestId id = take(2);
        RecordedRequest request = record(id);
        run(request, this::write, "first");
        assertThat(settle(id)).isEqualTo("BEGUN");
        run(request, () -> {}, "first second");
        assertThat(List.of(settle(id), settle(id))).containsOnly("first second");
    }

    /** It has no dot, unlike all other changes. */
    @Test
    void aNewTtlIsAChange() {
        write();
        RequestId id = take(1);
        run(record(id), () -> cache.touch("bull:a", WriteOptions.ttl(Duration.ofHours(1))), ":1");
        assertThat(settle(id)).isEqualTo(":1");
    }

    @Test
    void commandsThatChangedNothingCanRunAgain() {
        RequestId before = take(1);
        run(record(before), this::write, "of the last ones in the slot");
        slots.release(before);
        RequestId id = take(1);
        assertThat(id.slot()).isEqualTo(before.slot());
        run(record(id), () -> {}, "nothing");
        assertThat(settle(id)).isEqualTo("WITHDRAWN");
    }

    /** They may still lie in a socket of a node that stood still. */
    @Test
    void commandsThatWereSentAgainDoNotRunLate() {
        RequestId late = take(1);
        assertThat(settle(late)).isEqualTo("WITHDRAWN");
        assertThat(run(record(late), this::write, "late")).isFalse();
        slots.release(late);
        RequestId again = take(1);
        assertThat(run(record(again), this::write, "again")).isTrue();
        assertThat(run(record(late), this::write, "late")).isFalse();
        assertThat(settle(again)).isEqualTo("again");
    }

    @Test
    void keepsOnlyShortRepliesPastItsShareOfTheMemory() {
        String job = "j".repeat(MAX_CACHE_BYTES / 16);
        List<RequestId> ids = List.of(take(1), take(1), take(1));
        run(record(ids.get(0)), this::write, job);
        run(record(ids.get(1)), this::write, job);
        run(record(ids.get(2)), this::write, ":1");
        assertThat(ids.stream().map(this::settle)).containsExactly(job, "BEGUN", ":1");
    }

    /** Without the slot, the commands would run twice. */
    @Test
    void noClientAndNoEvictionRemovesASlot() {
        RequestId id = take(1);
        run(record(id), this::write, "kept");
        assertThat(cache.list("", null, 10).entries()).hasSize(1);
        assertThat(keys.size(0)).isEqualTo(1);
        cache.remove("bull:a");
        assertThat(driver.<@Nullable Entry>call((running, now) -> running.map().victim(now, new SplittableRandom(1), any -> true, 16))).isNull();
        cache.clear();
        assertThat(settle(id)).isEqualTo("kept");
    }

    @Test
    void aSlotBelongsToThePrimaryOfItsPrefix() {
        RequestId id = take(1);
        assertThat(List.of(replies.prefix(replies.key(0, id).address()), replies.prefix(replies.key(1, id).address()), replies.prefix("bull:a".getBytes(UTF_8))))
                .containsExactly(0, 1, Prefixes.NONE);
    }

    @Test
    void hasNoSlotPastTheLimit() {
        for (int i = 0; i < Slots.MAX_SLOTS; i++) {
            take(1);
        }
        assertThat(slots.take(1)).isNull();
    }
}

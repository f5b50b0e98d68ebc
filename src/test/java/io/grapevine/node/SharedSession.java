package io.grapevine.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.Pair.Side;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes that hold the same entry. Tests change its ttl on one of them, and at the same time something else on the other one. */
abstract class SharedSession {

    static final long SECOND = Pair.SECOND;
    static final String KEY = "session";

    final Pair pair = new Pair(1);
    final Side one = pair.first;
    final Side other = pair.second;

    @BeforeEach
    void connect() {
        pair.run(5 * SECOND);
        put(one, 0, "old");
        pair.run(SECOND);
        assertThat(shown(other)).isEqualTo("old");
    }

    private Now later(long nanos) {
        return new Now(pair.now().nanos() + nanos, pair.now().wallMillis() + nanos / Pair.MILLI);
    }

    void put(Side side, long later, String value) {
        side.write(later(later), () -> side.node.writes()
                .put(later(later), side.key(KEY), "", value.getBytes(StandardCharsets.UTF_8), VersionedEntry.FOREVER));
    }

    void touch(Side side, long later, long ttl) {
        Entry entry = requireNonNull(side.node.map().peek(side.key(KEY), later(later).nanos()));
        side.write(later(later), () -> setTtl(side.node, later(later), entry, ttl));
    }

    /** How the test changes a ttl. */
    abstract void setTtl(Node node, Now now, Entry entry, long ttl);

    @Nullable String shown(Side side) {
        Entry entry = side.node.map().peek(side.key(KEY), pair.now().nanos());
        return entry == null ? null : new String(entry.value(), StandardCharsets.UTF_8);
    }

    private long secondsLeft(Side side) {
        return requireNonNull(side.node.map().peek(side.key(KEY), pair.now().nanos())).leftNanos(pair.now().nanos()) / SECOND;
    }

    void exchange() {
        pair.run(5 * SECOND);
        assertThat(one.node.map().digest()).isEqualTo(other.node.map().digest());
    }

    void expectOnBoth(@Nullable String value) {
        exchange();
        assertThat(shown(one)).isEqualTo(value);
        assertThat(shown(other)).isEqualTo(value);
    }

    @Test
    void anOlderPutWinsAgainstAnotherTtl() {
        put(one, 0, "new");
        touch(other, SECOND, 100 * SECOND);
        expectOnBoth("new");
    }

    @Test
    void theLaterTtlWins() {
        touch(one, SECOND / 10, 100 * SECOND);
        touch(other, 0, 1_000 * SECOND);
        exchange();
        assertThat(secondsLeft(one)).isBetween(90L, 100L);
        assertThat(secondsLeft(other)).isBetween(90L, 100L);
    }

    @Test
    void aPutAfterAnotherTtlSurvivesTheRemoval() {
        touch(other, 0, 100 * SECOND);
        put(other, 0, "new");
        one.write(pair.now(), () -> one.node.writes().remove(pair.now(), one.key(KEY)));
        expectOnBoth("new");
    }
}

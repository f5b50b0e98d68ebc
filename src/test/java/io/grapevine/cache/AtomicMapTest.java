package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.cache.AtomicResult.Status;
import io.grapevine.testkit.LoneNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests atomic keys for Java programs, on a node that decides alone. */
final class AtomicMapTest {

    private final Cache cache = new LoneNode(List.of("node-1")).cache(new CacheSettings(1_000, WriteOptions.FOREVER));
    private final AtomicMap keys = cache.atomic();

    private static AtomicResult done(CompletionStage<AtomicResult> result) {
        return result.toCompletableFuture().join();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static AtomicValue current(AtomicResult result) {
        return requireNonNull(result.current());
    }

    @Test
    void writesReadsAndRemoves() {
        assertThat(done(keys.get("k")).status()).isEqualTo(Status.NOT_FOUND);
        assertThat(done(keys.putIfAbsent("k", bytes("a"))).status()).isEqualTo(Status.CREATED);
        AtomicResult second = done(keys.putIfAbsent("k", bytes("b")));
        assertThat(second.status()).isEqualTo(Status.PRECONDITION_FAILED);
        assertThat(current(second).text()).isEqualTo("a");
        String version = current(second).version();
        assertThat(done(keys.replace("k", version, bytes("c"))).status()).isEqualTo(Status.REPLACED);
        assertThat(done(keys.replace("k", version, bytes("d"))).isDone()).isFalse();
        assertThat(current(done(keys.get("k"))).text()).isEqualTo("c");
        assertThat(done(keys.remove("k", AtomicCondition.version(version))).status()).isEqualTo(Status.PRECONDITION_FAILED);
        assertThat(done(keys.remove("k")).status()).isEqualTo(Status.REMOVED);
        assertThat(done(keys.remove("k")).current()).isNull();
    }

    @Test
    void addsUnderACondition() {
        AtomicCondition inStock = stock -> stock != null && stock.number() > 0;
        assertThat(done(keys.add("stock", -1, inStock)).status()).isEqualTo(Status.PRECONDITION_FAILED);
        assertThat(current(done(keys.add("stock", 1))).number()).isEqualTo(1);
        assertThat(current(done(keys.add("stock", -1, inStock))).number()).isZero();
        assertThat(done(keys.add("stock", -1, inStock)).isDone()).isFalse();
        done(keys.put("stock", bytes("many")));
        assertThat(done(keys.add("stock", 1)).status()).isEqualTo(Status.NOT_A_NUMBER);
        assertThatThrownBy(() -> current(done(keys.get("stock"))).number()).isInstanceOf(NumberFormatException.class);
    }

    @Test
    void listsAndRemovesKeysByTheirPrefix() {
        for (int i = 0; i < 5_000; i++) {
            keys.put("a:" + (10_000 + i), bytes("v"));
        }
        done(keys.put("b", bytes("stays")));
        AtomicPage first = requireNonNull(keys.list("a:", "", 2).toCompletableFuture().join());
        assertThat(first.keys()).map(AtomicPage.Row::key).containsExactly("a:10000", "a:10001");
        AtomicPage last = requireNonNull(keys.list("a:1000", requireNonNull(first.next()), 8).toCompletableFuture().join());
        assertThat(last.keys()).hasSize(8);
        assertThat(last.next()).isNull();
        assertThat(keys.removeAll(List.of("a:")).toCompletableFuture().join()).isEqualTo(Status.REMOVED);
        assertThat(keys.removeAll(List.of("a:")).toCompletableFuture().join()).isEqualTo(Status.NOT_FOUND);
        assertThat(requireNonNull(keys.list("", "", 10).toCompletableFuture().join()).keys()).map(AtomicPage.Row::key).containsExactly("b");
    }

    /** It must not harm the node, which runs it. */
    @Test
    void aConditionThatFailsFailsTheOperation() {
        AtomicCondition broken = current -> {
            throw new IllegalStateException("broken");
        };
        assertThatThrownBy(() -> done(keys.put("k", bytes("a"), broken))).isInstanceOf(CompletionException.class).hasRootCauseMessage("broken");
        assertThat(done(keys.get("k")).status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void namesWhatIsWrong() {
        assertThatThrownBy(() -> keys.put("k", new byte[4_097])).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("up to 4096 bytes");
        assertThatThrownBy(() -> keys.get("")).hasMessageContaining("1 to 1024 bytes");
        assertThatThrownBy(() -> keys.put("k", new byte[0], "a\nb", AtomicCondition.NONE)).hasMessageContaining("contentType");
        assertThatThrownBy(() -> cache.atomic(Duration.ZERO)).hasMessageContaining("wait is PT0S; allowed: more than 0");
        Cache other = new Cache(new LoneNode().driver(), new CacheSettings(1_000, WriteOptions.FOREVER));
        assertThat(other.hasAtomicKeys()).isFalse();
        assertThatThrownBy(other::atomic).isInstanceOf(IllegalStateException.class).hasMessageContaining("Raft log");
        assertThatThrownBy(other::locks).isInstanceOf(IllegalStateException.class).hasMessageContaining("Raft log");
    }

    /** The voters are away: nobody has to guess what the key holds. */
    @Test
    void anUnavailableKeyHasNoValueToRead() {
        LoneNode node = new LoneNode(List.of("node-1", "node-2", "node-3"));
        Cache alone = node.cache(new CacheSettings(1_000, WriteOptions.FOREVER));
        CompletionStage<AtomicResult> read = alone.atomic().get("k");
        node.advance(Duration.ofSeconds(1));
        AtomicResult result = done(read);
        assertThat(result.status()).isEqualTo(Status.UNAVAILABLE);
        assertThatThrownBy(result::current).isInstanceOf(IllegalStateException.class);
    }
}

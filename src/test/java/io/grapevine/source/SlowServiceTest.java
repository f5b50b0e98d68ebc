package io.grapevine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.net.link.PeerLink;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An HTTP service that needs longer for an answer than {@code maxLag}, in simulated time. */
final class SlowServiceTest {

    private static final SourceKey KEY = new SourceKey(new byte[] {'a'});

    private final List<Promise<UpstreamAnswer>> asked = new ArrayList<>();
    private long now = 1_000_000_000_000L;

    private final Upstream service = new Upstream() {
        @Override
        public Future<UpstreamAnswer> load(byte[] key, @Nullable UpstreamAnswer before) {
            Promise<UpstreamAnswer> answer = Promise.promise();
            asked.add(answer);
            return answer.future();
        }

        @Override
        public Future<Void> sync() {
            throw new AssertionError("it tells of no changes");
        }

        @Override
        public boolean tellsChanges() {
            return false;
        }

        @Override
        public void close() {}
    };

    /** This node is alone. */
    private static final Peers NOBODY = new Peers() {
        @Override
        public @Nullable Origin loader(SourceKey key) {
            return null;
        }

        @Override
        public List<Origin> loaders() {
            return List.of();
        }

        @Override
        public void avoid(Origin node) {}

        @Override
        public void ask(Origin to, byte kind, ByteBuffer content, PeerLink.Receiver receiver) {
            throw new AssertionError("there is nobody");
        }
    };

    /** Otherwise each second would begin another request, and none of the answers would be kept. */
    @Test
    void itIsAskedOnceAndItsAnswerIsKept() {
        HttpUpstreamSettings server = new HttpUpstreamSettings("http://b/{key}", Map.of(), Duration.ofHours(1), Duration.ZERO, 100, null);
        Times times = Times.of(new SourceSettings("", server, Duration.ofSeconds(1), Duration.ofHours(1), Duration.ZERO, Duration.ofSeconds(5), 1 << 20));
        CopyStore store = new CopyStore(new byte[0], 1 << 20, Runnable::run);
        SourceCounts counts = new SourceCounts();
        KeyLoader loader = new KeyLoader(service, store, times, counts, Runnable::run, () -> now, () -> 7);
        SourceReader reader = new SourceReader(1, loader, service, store, times, counts, NOBODY, Runnable::run, () -> now);
        List<Future<ReadResult>> reads = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            Promise<ReadResult> read = Promise.promise();
            reader.get(KEY, now, read);
            reads.add(read.future());
            now += 250_000_000;
            reader.tick();
        }
        assertThat(asked).hasSize(1);
        asked.get(0).complete(new UpstreamAnswer(new byte[] {'1'}, null, null, 3_600_000));
        assertThat(reads).allMatch(Future::succeeded);
        Promise<ReadResult> later = Promise.promise();
        reader.get(KEY, now, later);
        assertThat(later.future().result().status()).isEqualTo(ReadResult.Status.HIT);
        assertThat(asked).hasSize(1);
    }
}

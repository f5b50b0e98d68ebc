package io.grapevine.source;

import io.grapevine.base.ContentHash;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.net.link.PeerQuestion;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One source on one node. It has an event loop for all but reads of copies, and connections of its own, so that a slow server stops no other source. */
final class Source {

    /** A loader that sends nothing for so long, although it was asked, is given up. */
    private static final long SILENCE_MILLIS = 2_000;
    private static final long LEAST_TICK_MILLIS = 10;

    /** Passes on what the upstream tells. The loader is made after it, because each needs the other. */
    private static final class LateListener implements Upstream.Listener {

        private Upstream.@Nullable Listener to;

        @Override
        public void onChanged(byte[] key) {
            if (to != null) {
                to.onChanged(key);
            }
        }

        @Override
        public void onAllChanged() {
            if (to != null) {
                to.onAllChanged();
            }
        }
    }

    private final Vertx vertx;
    private final NodeDriver driver;
    private final SourceSettings settings;
    private final long id;
    private final Context context;
    private final EventLoop loop;
    private final CopyStore store;
    private final SourceCounts counts = new SourceCounts();
    private final Upstream upstream;
    private final PeerLinks links;
    private final LivePeers peers;
    private final SourceReader reader;
    private final LoaderService service;
    private long timer = -1;

    Source(Vertx vertx, NodeDriver driver, SourceSettings settings, NodeLinks nodeLinks) {
        this.vertx = vertx;
        this.driver = driver;
        this.settings = settings;
        this.id = id(settings);
        ContextInternal own = ((VertxInternal) vertx).createEventLoopContext();
        this.context = own;
        this.loop = own.nettyEventLoop();
        this.store = new CopyStore(settings.prefix().getBytes(StandardCharsets.UTF_8), settings.maxBytes(), task -> vertx.executeBlocking(() -> {
            task.run();
            return true;
        }, false));
        LateListener listener = new LateListener();
        this.upstream = upstream(driver.name(), listener);
        Times times = Times.of(settings);
        Executor thread = task -> on(loop, task);
        SplittableRandom random = new SplittableRandom();
        KeyLoader loader = new KeyLoader(upstream, store, times, counts, thread, driver::nanos, random::nextLong);
        listener.to = loader;
        this.links = nodeLinks.open(context, SILENCE_MILLIS);
        this.peers = new LivePeers(driver, links, id);
        this.reader = new SourceReader(id, loader, upstream, store, times, counts, peers, thread, driver::nanos);
        this.service = new LoaderService(loader, driver::nanos);
        context.runOnContext(now -> {
            tick();
            timer = vertx.setPeriodic(Math.max(LEAST_TICK_MILLIS, settings.maxLag().toMillis() / SourceReader.PULLS), id -> tick());
        });
    }

    private Upstream upstream(String node, Upstream.Listener listener) {
        if (settings.server() instanceof RedisUpstreamSettings redis) {
            return new RedisUpstream(vertx, context, node, settings, redis, listener);
        }
        return new HttpUpstream(vertx, context, node, settings, (HttpUpstreamSettings) settings.server());
    }

    /** Equal on nodes that have the same source, and show copies for the same time. */
    private static long id(SourceSettings settings) {
        String server = settings.server() instanceof HttpUpstreamSettings http ? http.url() : settings.server().text();
        String text = String.join("\n", settings.prefix(), server, settings.maxLag().toString(), settings.maxAge().toString());
        return ContentHash.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Runs a task on an event loop. All tasks of one thread run in their order. */
    private static void on(EventLoop loop, Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }

    private void tick() {
        peers.look();
        reader.tick();
    }

    long id() {
        return id;
    }

    // ---- for any thread

    @Nullable Copy copy(byte[] key) {
        return copy(key, Integer.MAX_VALUE);
    }

    @Nullable Copy copy(byte[] key, int maxBytes) {
        StoredCopy stored = store.get(new SourceKey(key));
        if (stored == null || !stored.isShown(driver.nanos()) || stored.copy.length() > maxBytes) {
            return null;
        }
        stored.lease.use();
        counts.hits.increment();
        return stored.copy;
    }

    Future<ReadResult> get(byte[] key) {
        Copy copy = copy(key);
        if (copy != null) {
            return Future.succeededFuture(new ReadResult(copy, ReadResult.Status.HIT));
        }
        counts.misses.increment();
        long began = driver.nanos();
        Promise<ReadResult> result = Promise.promise();
        on(loop, () -> reader.get(new SourceKey(key), began, result));
        return result.future();
    }

    /** Whoever has written has to get what was written, so the answer waits until no copy of this node is older. */
    Future<ByteBuffer> run(List<byte[]> keys, ClientCommands commands) {
        return run(() -> upstream.run(keys.get(0), commands), commands, then -> reader.change(keys, upstream.tellsChanges(), then));
    }

    /** For a command without keys. If it changes something, that may be the value of any key. */
    Future<ByteBuffer> runAt(int primary, ClientCommands commands) {
        return run(() -> upstream.runAt(primary, commands), commands, then -> reader.changeAll(settings.prefix().getBytes(StandardCharsets.UTF_8), then));
    }

    private Future<ByteBuffer> run(Supplier<Future<ByteBuffer>> sending, ClientCommands commands, Consumer<Runnable> changing) {
        Promise<ByteBuffer> result = Promise.promise();
        on(loop, () -> sending.get().onComplete(answer -> on(loop, () -> {
            if (commands.isRead() || answer.cause() instanceof UpstreamException reason && reason.kind() != UpstreamException.Kind.UNKNOWN) {
                result.handle(answer);
            } else {
                changing.accept(() -> result.handle(answer));
            }
        })));
        return result.future();
    }

    Future<Integer> countPrimaries() {
        Promise<Integer> result = Promise.promise();
        on(loop, () -> upstream.countPrimaries().onComplete(result));
        return result.future();
    }

    Future<Void> refresh(byte[] key) {
        Promise<Void> result = Promise.promise();
        on(loop, () -> reader.change(new SourceKey(key), false, result::complete));
        return result.future();
    }

    Future<Void> refreshAll(byte[] prefix) {
        Promise<Void> result = Promise.promise();
        on(loop, () -> reader.changeAll(prefix, result::complete));
        return result.future();
    }

    /** Answers another node. The content is what follows {@link #id}. */
    void onQuestion(byte kind, PeerQuestion asked, ByteBuffer content) {
        on(loop, () -> {
            LoaderService.Replies replies = (of, answer) -> on(asked.connection().eventLoop(), () -> asked.answer(of, answer));
            try {
                service.answer(kind, content, replies);
            } catch (IOException e) {
                replies.answer(Kind.ELSEWHERE, ByteBuffer.allocate(0));
            }
        });
    }

    SourceStatus status() {
        long copies = store.count();
        return new SourceStatus(settings.prefix(), settings.server().text(), upstream.problem(), upstream.tellsChanges(), counts.hits.sum(), counts.misses.sum(),
                counts.loads.sum(), counts.errors.sum(), counts.stale.sum(), copies, store.bytes(), copies == 0 ? 0 : reader.lagNanos() / 1_000_000);
    }

    void close() {
        on(loop, () -> {
            vertx.cancelTimer(timer);
            links.close();
            upstream.close();
        });
    }

    /** The kinds of questions that nodes ask each other. */
    static List<Byte> kinds() {
        return List.of(SourceMessages.READ, SourceMessages.PULL, SourceMessages.CHANGED, SourceMessages.CHANGED_ALL);
    }
}

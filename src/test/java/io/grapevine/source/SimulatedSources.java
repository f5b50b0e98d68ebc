package io.grapevine.source;

import io.grapevine.base.Origin;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.PeerLink;
import io.grapevine.tools.sim.EventSchedule;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Nodes with one source, and a server whose counters rise, in simulated time. Messages between two of them keep their order, and take as long as chance wants.
 * The server tells of a change once to each connection that has read the key, as Redis does. A value is on its way for some time after it was read, so that the word of a change
 * can come before it.
 */
final class SimulatedSources {

    private static final long MILLIS = 1_000_000;
    static final long MAX_LAG = 1_000 * MILLIS;
    private static final Times TIMES = new Times(MAX_LAG, Duration.ofHours(1).toNanos(), 0, 2 * MAX_LAG);
    private static final long SILENCE = 1_000 * MILLIS;
    private static final int NODES = 3;
    private static final int KEYS = 5;

    private final SplittableRandom random;
    private final EventSchedule events = new EventSchedule();
    private final List<Node> nodes = new ArrayList<>();
    /** The values that each key had, by the times from which on it had them. */
    private final List<TreeMap<Long, Long>> values = new ArrayList<>();
    private final long maxDelay;

    int reads;
    int hits;
    int loads;
    @Nullable String violation;

    SimulatedSources(long seed) {
        this.random = new SplittableRandom(seed);
        events.skipTo(1_000 * MILLIS);
        this.maxDelay = random.nextLong(MILLIS, 900 * MILLIS);
        for (int key = 0; key < KEYS; key++) {
            values.add(new TreeMap<>(Map.of(0L, 0L)));
        }
        for (int i = 0; i < NODES; i++) {
            nodes.add(new Node(i));
        }
    }

    private void after(long delay, Runnable task) {
        events.in(delay, task);
    }

    private long delay() {
        // Most messages are quick.
        return random.nextInt(4) == 0 ? random.nextLong(maxDelay) : random.nextLong(MILLIS);
    }

    /** Messages that arrive in their order. */
    private final class Line {

        private long last;

        void send(Runnable arrival) {
            last = Math.max(last, events.nanos() + delay());
            events.at(last, arrival);
        }
    }

    // ---- what happens

    /** @param faults whether connections end, loaders fall silent and the server forgets who has read what */
    void run(Duration time, boolean faults) {
        long end = events.nanos() + time.toNanos();
        for (int key = 0; key < KEYS; key++) {
            write(key, random.nextLong(20, 3_000) * MILLIS);
        }
        for (Node node : nodes) {
            tick(node);
            read(node);
            if (faults) {
                fail(node);
            }
        }
        while (violation == null && events.step(end)) {
            continue;
        }
    }

    private void write(int key, long pause) {
        after(random.nextLong(2 * pause), () -> {
            change(key);
            write(key, pause);
        });
    }

    private long change(int key) {
        long value = values.get(key).lastEntry().getValue() + 1;
        values.get(key).put(events.nanos(), value);
        nodes.forEach(node -> node.server.onChange(key));
        return value;
    }

    private void tick(Node node) {
        after(MAX_LAG / SourceReader.PULLS, () -> {
            node.reader.tick();
            tick(node);
        });
    }

    private void read(Node node) {
        after(random.nextLong(60 * MILLIS), () -> {
            int key = random.nextInt(KEYS);
            if (random.nextInt(20) == 0) {
                node.write(key);
            } else {
                node.read(key);
            }
            read(node);
        });
    }

    private void fail(Node node) {
        after(random.nextLong(8_000 * MILLIS), () -> {
            switch (random.nextInt(3)) {
                case 0 -> node.server.cut();
                case 1 -> node.server.forget();
                default -> node.silentUntil = events.nanos() + random.nextLong(3 * MAX_LAG);
            }
            fail(node);
        });
    }

    private static byte[] key(int key) {
        return ("key-" + key).getBytes(StandardCharsets.US_ASCII);
    }

    // ---- one connection to the server

    private final class Server implements Upstream {

        private final Set<Integer> tracked = new HashSet<>();
        private final List<Promise<?>> asked = new ArrayList<>();
        private @Nullable Listener listener;
        private Line line = new Line();
        /** Messages of a connection that was cut do not arrive. */
        private int connection;

        private void send(Runnable arrival) {
            int of = connection;
            line.send(() -> {
                if (of == connection) {
                    arrival.run();
                }
            });
        }

        void onChange(int key) {
            if (tracked.remove(key)) {
                send(() -> listener().onChanged(key(key)));
            }
        }

        private Listener listener() {
            if (listener == null) {
                throw new IllegalStateException("nobody listens");
            }
            return listener;
        }

        void cut() {
            connection++;
            tracked.clear();
            line = new Line();
            listener().onAllChanged();
            List<Promise<?>> lost = List.copyOf(asked);
            asked.clear();
            lost.forEach(one -> one.tryFail(new UpstreamException("the connection was cut")));
        }

        /** All values may have changed: {@code FLUSHALL}. */
        void forget() {
            tracked.clear();
            send(listener()::onAllChanged);
        }

        @Override
        public Future<UpstreamAnswer> load(byte[] bytes, @Nullable UpstreamAnswer before) {
            loads++;
            int key = bytes[bytes.length - 1] - '0';
            int of = connection;
            Promise<UpstreamAnswer> result = Promise.promise();
            asked.add(result);
            after(delay(), () -> {
                if (of == connection) {
                    tracked.add(key);
                    byte[] value = Long.toString(values.get(key).lastEntry().getValue()).getBytes(StandardCharsets.US_ASCII);
                    // The rest of the answer follows later.
                    after(delay(), () -> send(() -> result.tryComplete(new UpstreamAnswer(value, null, null, Long.MAX_VALUE))));
                }
            });
            return result.future();
        }

        @Override
        public Future<Void> sync() {
            int of = connection;
            Promise<Void> result = Promise.promise();
            asked.add(result);
            after(delay(), () -> {
                if (of == connection) {
                    send(result::tryComplete);
                }
            });
            return result.future();
        }

        @Override
        public boolean tellsChanges() {
            return true;
        }

        @Override
        public void close() {}
    }

    // ---- one node

    private final class Node {

        private final int number;
        private final Server server = new Server();
        private final CopyStore store = new CopyStore(new byte[0], 1 << 20, Runnable::run);
        private final SourceReader reader;
        private final LoaderService service;
        private final List<Line> lines = new ArrayList<>();
        private long silentUntil;
        /** What clients of this node have written. */
        private final Map<Integer, Long> written = new LinkedHashMap<>();
        private boolean hasBeenAlone;

        Node(int number) {
            this.number = number;
            SourceCounts counts = new SourceCounts();
            KeyLoader loader = new KeyLoader(server, store, TIMES, counts, Runnable::run, events::nanos, random::nextLong);
            server.listener = loader;
            this.reader = new SourceReader(7, loader, server, store, TIMES, counts, new Others(this), Runnable::run, events::nanos);
            this.service = new LoaderService(loader, events::nanos);
            for (int i = 0; i < 2 * NODES; i++) {
                lines.add(new Line());
            }
        }

        void read(int key) {
            long began = events.nanos();
            long least = hasBeenAlone ? 0 : written.getOrDefault(key, 0L);
            reads++;
            SourceKey wanted = new SourceKey(key(key));
            StoredCopy held = store.get(wanted);
            if (held != null && held.isShown(events.nanos())) {
                held.lease.use();
                hits++;
                check(key, held.copy, began, least);
                return;
            }
            Promise<ReadResult> result = Promise.promise();
            result.future().onSuccess(found -> check(key, found.copy(), began, least));
            reader.get(wanted, began, result);
        }

        private void check(int key, Copy copy, long began, long least) {
            long value = Long.parseLong(StandardCharsets.US_ASCII.decode(copy.value()).toString());
            long allowed = values.get(key).floorEntry(began - MAX_LAG).getValue();
            if (value < allowed) {
                violation = "too old: node " + number + " shows " + value + " for key " + key + ", which had " + allowed + " before maxLag";
            } else if (value < least) {
                violation = "own write lost: node " + number + " shows " + value + " for key " + key + ", after its client has written " + least;
            }
        }

        void write(int key) {
            after(delay(), () -> {
                long value = change(key);
                after(delay(), () -> reader.change(new SourceKey(key(key)), true, () -> written.merge(key, value, Math::max)));
            });
        }
    }

    /** The other nodes, as one sees them. */
    private final class Others implements Peers {

        private final Node self;
        private final Map<Origin, Long> avoided = new LinkedHashMap<>();

        Others(Node self) {
            this.self = self;
        }

        @Override
        public @Nullable Origin loader(SourceKey key) {
            for (int i = 0; i < NODES; i++) {
                int candidate = (key.bytes[key.bytes.length - 1] + i) % NODES;
                if (candidate == self.number) {
                    return null;
                } else if (events.nanos() - avoided.getOrDefault(new Origin(0, candidate), events.nanos()) >= 0) {
                    return new Origin(0, candidate);
                }
            }
            return null;
        }

        @Override
        public List<Origin> loaders() {
            return nodes.stream().filter(node -> node != self).map(node -> new Origin(0, node.number)).toList();
        }

        @Override
        public void avoid(Origin node) {
            avoided.put(node, events.nanos() + 3 * MAX_LAG);
            nodes.forEach(one -> one.hasBeenAlone = true);
        }

        @Override
        public void ask(Origin to, byte kind, ByteBuffer content, PeerLink.Receiver receiver) {
            Node node = nodes.get((int) to.low());
            boolean[] isDone = new boolean[1];
            if (node.silentUntil > events.nanos()) {
                after(SILENCE, () -> receiver.onLost(true));
                return;
            }
            self.lines.get(node.number).send(() -> {
                try {
                    node.service.answer(kind, content.position(Long.BYTES).slice(), (of, answer) -> node.lines.get(NODES + self.number).send(() -> {
                        if (!isDone[0]) {
                            isDone[0] = true;
                            receiver.onAnswer(of, answer);
                        }
                    }));
                } catch (IOException e) {
                    receiver.onAnswer(Kind.ELSEWHERE, ByteBuffer.allocate(0));
                }
            });
        }
    }
}

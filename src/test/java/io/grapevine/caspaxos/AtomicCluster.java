package io.grapevine.caspaxos;

import io.grapevine.atomic.Observed;
import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Outcome;
import io.grapevine.atomic.Outcome.Status;
import io.grapevine.base.ClusterKey;
import io.grapevine.base.Deadlines;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.sim.EventSchedule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Nodes with atomic keys on a simulated network, which loses, repeats, delays and reorders messages. Hosts crash, and start again
 * without a disk at the same address; they pause, and are cut off. Each sees the others come and go a little late.
 */
final class AtomicCluster {

    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;
    private static final KeyedHash HASH = KeyedHash.derive(new ClusterKey("test"), "atomic");

    final SplittableRandom random;
    final TreeMap<String, Host> hosts = new TreeMap<>();
    final List<Observed> history = new ArrayList<>();
    final List<String> voters;
    private final AtomicSettings settings;
    private final EventSchedule events = new EventSchedule();
    private final Map<String, Long> cuts = new TreeMap<>();
    double loss;
    double repeated;
    /** The share of messages that take up to three seconds, and may arrive after restarts. */
    double late;

    /** How much longer a message takes from one host to another, as between regions. */
    ToLongBiFunction<String, String> linkNanos = (from, to) -> 0;

    AtomicCluster(long seed, int registers, String... voters) {
        this(seed, new AtomicSettings(List.of(voters), registers, 30 * MILLI, 100 * MILLI));
    }

    AtomicCluster(long seed, AtomicSettings settings) {
        random = new SplittableRandom(seed);
        this.voters = settings.voters();
        this.settings = settings;
    }

    long nanos() {
        return events.nanos();
    }

    void in(long delayNanos, Runnable action) {
        events.in(delayNanos, action);
    }

    void run(long forNanos) {
        events.run(nanos() + forNanos);
    }

    Host start(String name) {
        Host host = hosts.computeIfAbsent(name, Host::new);
        host.start();
        return host;
    }

    /** Starts the voters with a first set, as the previous release has founded it. */
    void startVoters() {
        VoterSet first = new VoterSet(1, 0, voters.stream().map(name -> start(name).voter).toList(), null);
        hosts.values().forEach(host -> host.act(() -> host.alive().onMessage(host.now(), host.voter, new AtomicMessage.NewestVoters(0, first, true))));
    }

    /** The host with this name, which was started before. */
    Host host(String name) {
        Host host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException("no host " + name);
        }
        return host;
    }

    /** Cuts the link from one host to another, in this direction only. */
    void cut(String from, String to, long forNanos) {
        cuts.merge(from + to, nanos() + forNanos, Math::max);
    }

    void heal() {
        cuts.clear();
        loss = 0;
        repeated = 0;
        late = 0;
    }

    private boolean isCut(String from, String to) {
        return cuts.getOrDefault(from + to, -1L) >= nanos();
    }

    /** A host, and the node that is on it until it is restarted. */
    final class Host {
        final String name;
        private final int drift = random.nextInt(-1, 2);
        private final long offset = random.nextLong();
        private final long skewMillis = random.nextLong(-3_000, 3_000);
        private @Nullable AtomicKeys keys;
        Voter voter;
        private long clock;
        private long pausedUntil;
        private long wakeup;
        private final Map<Call, Long> running = new LinkedHashMap<>();
        private final Map<String, Voter> seen = new TreeMap<>();

        Host(String name) {
            this.name = name;
            voter = new Voter(name, new Origin(0, 0));
            in(1, this::look);
        }

        /** The clocks of the host. The monotonic one is up to 0.1 % off. */
        Now now() {
            return new Now(offset + nanos() + drift * nanos() / 1_000, 1_800_000_000_000L + nanos() / MILLI + skewMillis);
        }

        void start() {
            voter = new Voter(name, Origin.random(random));
            seen.clear();
            clock = 0;
            wakeup = Long.MAX_VALUE;
            keys = new AtomicKeys(now(), settings, voter, HASH, new SplittableRandom(random.nextLong()),
                    now -> clock = Math.max(clock + 1, now.wallMillis() << 16));
            flush();
        }

        /** Ends the run at once. Its clients do not learn how their operations end. */
        void crash() {
            keys = null;
            running.forEach((call, began) -> history.add(new Observed(Objects.requireNonNull(call.operation()), began, nanos(), Outcome.UNKNOWN)));
            running.clear();
        }

        void pause(long forNanos) {
            pausedUntil = Math.max(pausedUntil, nanos() + forNanos);
        }

        boolean isPaused() {
            return pausedUntil > nanos();
        }

        boolean isUp() {
            return keys != null;
        }

        /** The newest voters that the node knows. */
        @Nullable VoterSet voters() {
            return keys == null ? null : keys.voters();
        }

        boolean isReady() {
            return keys != null && keys.isReady();
        }

        /** Does something on the host, once it does not pause, if it is up. */
        void act(Runnable action) {
            if (pausedUntil > nanos()) {
                in(pausedUntil - nanos(), () -> act(action));
            } else if (keys != null) {
                action.run();
                flush();
            }
        }

        void submit(Operation operation, long timeoutNanos) {
            act(() -> {
                Call call = alive().submit(now(), operation, Deadlines.after(now().nanos(), timeoutNanos), ended -> {});
                running.put(call, nanos());
            });
        }

        AtomicKeys alive() {
            if (keys == null) {
                throw new IllegalStateException(name + " is down");
            }
            return keys;
        }

        private void flush() {
            AtomicKeys live = alive();
            for (Outgoing next = live.pollMessage(); next != null; next = live.pollMessage()) {
                send(next);
            }
            for (Call ended = live.pollEnded(); ended != null; ended = live.pollEnded()) {
                Outcome outcome = ended.outcome();
                Long began = running.remove(ended);
                Operation operation = ended.operation();
                if (operation != null) {
                    history.add(new Observed(operation, began == null ? nanos() : began, nanos(), outcome == null ? Outcome.UNKNOWN : outcome));
                }
            }
            long next = nanos() + Math.max(1_000, live.nextWakeupNanos() - now().nanos());
            if (next < wakeup || wakeup <= nanos()) {
                wakeup = next;
                Voter run = voter;
                in(next - nanos(), () -> act(() -> {
                    if (run.equals(voter) && wakeup == next) {
                        wakeup = Long.MAX_VALUE;
                        alive().onWakeup(now());
                    }
                }));
            }
        }

        private void send(Outgoing message) {
            for (int copies = random.nextDouble() < repeated ? 2 : 1; copies > 0; copies--) {
                if (random.nextDouble() >= loss && !isCut(name, message.to().name())) {
                    long delay = 200_000 + random.nextLong(2 * MILLI);
                    delay = random.nextDouble() < 0.05 ? 20 * delay : random.nextDouble() < late ? random.nextLong(3 * SECOND) : delay;
                    delay += linkNanos.applyAsLong(name, message.to().name());
                    Voter from = voter;
                    long clockThen = clock;
                    in(delay, () -> arrive(from, clockThen, message));
                }
            }
        }

        /** A message reaches whichever run is at the address. */
        private void arrive(Voter from, long clockThen, Outgoing message) {
            Host to = hosts.get(message.to().name());
            if (to != null && !isCut(name, to.name)) {
                to.act(() -> {
                    to.clock = Math.max(to.clock, clockThen);
                    to.alive().onMessage(to.now(), from, message.message());
                });
            }
        }

        /** Looks who else is there, again and again. */
        private void look() {
            in(30 * MILLI + random.nextLong(120 * MILLI), this::look);
            act(() -> hosts.values().stream().filter(other -> other != this).forEach(this::look));
        }

        private void look(Host other) {
            boolean there = other.keys != null && other.pausedUntil < nanos() && !isCut(name, other.name) && !isCut(other.name, name);
            Voter before = seen.get(other.name);
            if (before != null && (!there || !before.equals(other.voter))) {
                alive().onPeerGone(before.origin());
                seen.remove(other.name);
            }
            if (there && !other.voter.equals(before)) {
                alive().onPeer(other.voter);
                seen.put(other.name, other.voter);
            }
        }
    }

    /** How many operations ended like that. */
    long count(Status status) {
        return history.stream().filter(one -> one.outcome().status() == status).count();
    }
}

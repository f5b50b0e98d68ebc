package io.grapevine.primary;

import io.grapevine.base.Keyring;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.driver.NodeDriver;
import io.grapevine.link.NodeLinks;
import io.grapevine.link.PeerLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.replication.HeldWrites;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which node is the primary of each prefix, as one node knows it, and what this node does to be one. {@link CommandForwarder}s bring commands there.
 *
 * <p>With voters of atomic keys, a primary holds a lock that they grant, and that {@code /v1/locks} shows. Without them it is the first of the ready members by rendezvous
 * hash, so that each side of a cut network has one.
 *
 * <p>All steps run on one event loop, the control thread. {@link #isHere} and {@link #known} are for any thread.
 */
public final class Primaries {

    /** What the names of the locks begin with. */
    public static final String LOCK = "redis.oneWriter/";

    private static final Duration ANSWER = Duration.ofSeconds(1);
    /** A node that sends nothing for so long, although it was asked, is given up. */
    private static final long SILENCE_MILLIS = 2_500;
    private static final long TICK_MILLIS = 50;
    private static final long SUCCESSION_MILLIS = 1_000;
    private static final long CONFIRM_MILLIS = 15;
    private static final long MAX_HELD_MILLIS = 2_000;

    private final Vertx vertx;
    private final Context control;
    private final NodeDriver driver;
    private final Prefixes prefixes;
    private final List<PrefixState> states;
    private final NodeLinks nodeLinks;
    private final CommandServer server;
    private final Candidates members;
    private final ClientAddresses addresses;
    private final RoleSteps steps;
    private final PrimarySearch search;
    private long timer = -1;
    private long successionTimer = -1;
    private final HeldWrites held;
    private final ByteKeyCache cache;
    private final ReplyCache replies;
    private final AtomicInteger forwarders = new AtomicInteger();
    /** A majority of all members has to know each write before it is answered. */
    private final boolean needsMajority;

    /**
     * @param maxCacheBytes {@code cache.maxBytes}
     * @param texts {@code redis.oneWriter}
     * @param needsMajority whether writes wait for a majority of the members
     * @param keyring the secrets of the cluster; its name if it has none
     * @param nodeLinks to other nodes
     */
    public Primaries(Vertx vertx, NodeDriver driver, ByteKeyCache cache, long maxCacheBytes, List<String> texts, boolean needsMajority, Keyring keyring, NodeLinks nodeLinks) {
        this.vertx = vertx;
        this.driver = driver;
        this.prefixes = new Prefixes(texts);
        this.states = IntStream.range(0, prefixes.count()).mapToObj(i -> new PrefixState(i, PrimaryLocks.TTL.toNanos())).toList();
        this.needsMajority = needsMajority;
        this.held = driver.call((node, now) -> node.heldWrites());
        this.cache = cache;
        this.replies = new ReplyCache(driver, prefixes, maxCacheBytes, cache.maxValueBytes());
        this.control = ((VertxInternal) vertx).createEventLoopContext();
        this.nodeLinks = nodeLinks;
        this.members = new Candidates(driver, keyring);
        this.server = new CommandServer(this);
        PrimaryLocks locks = cache.hasAtomicKeys() ? new PrimaryLocks(cache.locks(ANSWER, task -> control.runOnContext(now -> task.run()))) : null;
        PeerLinks links = nodeLinks.open(control, SILENCE_MILLIS);
        this.addresses = new ClientAddresses(vertx, members, links);
        this.steps = new RoleSteps(vertx, driver, prefixes, members, locks, links, needsMajority, server::onLeft);
        this.search = new PrimarySearch(vertx, driver, prefixes, traits(texts), members, locks, links, steps::run);
        server.answer(nodeLinks);
        nodeLinks.greet(addresses::greeting);
        if (!prefixes.isEmpty()) {
            cache.oneWriterKeys().set(address -> prefixes.find(address) != Prefixes.NONE);
            driver.run((node, now) -> node.pin((database, bytes, from, length) -> prefixes.find(database, bytes, from, length) != Prefixes.NONE));
            if (locks != null) {
                Fence fence = new Fence(driver, prefixes, replies, states);
                driver.run((node, now) -> node.setOwnedKeys(fence::onChange));
            }
            control.runOnContext(now -> {
                timer = vertx.setPeriodic(TICK_MILLIS, id -> states.forEach(steps::run));
                successionTimer = locks == null ? -1 : vertx.setPeriodic(SUCCESSION_MILLIS,
                        id -> states.forEach(state -> state.role.setSuccessor(members.isSuccessor(prefixes.text(state.prefix)))));
            });
        }
    }

    /** What a member says of itself that has these prefixes: {@link MemberTraits#ONE_WRITER} and a tag. */
    public static long traits(List<String> texts) {
        long tag = 0;
        for (String text : texts.stream().sorted().toList()) {
            tag = 31 * tag + text.hashCode();
        }
        return texts.isEmpty() ? 0 : MemberTraits.ONE_WRITER | (tag ^ tag >>> 32) << 37 & MemberTraits.PREFIXES_TAG;
    }

    public Prefixes prefixes() {
        return prefixes;
    }

    /**
     * Begins to run commands for other nodes.
     *
     * @param host where clients reach this node; empty for the address that other nodes use
     * @param port where clients can reach this node that other nodes send here; negative if only those of the same machine can, and 0 for nowhere
     */
    public void serve(CommandRunner runner, String host, int port) {
        addresses.set(host, port);
        server.serve(runner);
        if (port != 0 && !prefixes.isEmpty()) {
            control.runOnContext(now -> addresses.ask());
        }
    }

    /** Where clients find the other nodes, as far as known. */
    public Collection<ClientAddress> clientAddresses() {
        return addresses.all();
    }

    /** Where clients find the primary of a prefix; null if it is this node, or if nobody knows. */
    public @Nullable ClientAddress clientAddress(int prefix) {
        MemberRecord holder = known(prefix);
        return holder == null || isHere(prefix) ? null : addresses.of(holder);
    }

    /** What brings the commands of one event loop to the primaries. */
    public CommandForwarder forwarder(EventLoop loop) {
        PeerLinks links = nodeLinks.open(((VertxInternal) vertx).contextBuilder().withEventLoop(loop).build(), SILENCE_MILLIS);
        String name = Long.toUnsignedString(driver.map().self().low(), Character.MAX_RADIX) + "." + forwarders.incrementAndGet();
        // Without voters, late writes of a former primary are not fenced, so nobody can say that a command has not run.
        return new CommandForwarder(this, server, loop, links, cache.hasAtomicKeys() ? new Slots(name) : null);
    }

    // ---- for any thread

    /** Whether this node is the primary, so that a command may begin. */
    public boolean isHere(int prefix) {
        return states.get(prefix).isHere(driver.nanos());
    }

    /** Whether a command that has begun here may go on. If not, another node may be the primary. */
    public boolean mayFinish(int prefix) {
        return states.get(prefix).mayFinish(driver.nanos());
    }

    /** The lease of this node; 0 if it is not the primary. */
    public long lease(int prefix) {
        return states.get(prefix).token();
    }

    /** A command has run that may have written. Called under the node's lock. */
    public void onWritten(int prefix) {
        states.get(prefix).written = held.last();
    }

    /** The number of the last write of any such command. Called under the node's lock. */
    public long lastWrite() {
        return held.last();
    }

    /** The last write of such a command, which an answer may show. */
    public long written(int prefix) {
        return states.get(prefix).written;
    }

    /**
     * Whether a command that has run under this lease can be answered at once. If not, {@link #confirm} finds out.
     *
     * @param written what {@link #written} has returned after the command
     */
    public boolean holds(int prefix, long lease, long written) {
        return states.get(prefix).holds(lease, driver.nanos()) && (!needsMajority || held.isHeld(written));
    }

    /**
     * Finds out whether this node was the only primary while a command ran, and whether enough members have what it has written or read. The node was the only one if it
     * has the same lease still, even if it has renewed that late.
     *
     * @param lease that of before the command
     * @param written as for {@link #holds}
     */
    public void confirm(int prefix, long lease, long written, Consumer<Boolean> onConfirmed) {
        if (!needsMajority || held.isHeld(written)) {
            confirm(prefix, lease, onConfirmed);
            return;
        }
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicReference<Runnable> end = new AtomicReference<>(() -> {});
        long timer = vertx.setTimer(MAX_HELD_MILLIS, late -> {
            if (isOver.compareAndSet(false, true)) {
                Objects.requireNonNull(end.get()).run();
                onConfirmed.accept(false);
            }
        });
        end.set(held.whenHeld(written, () -> {
            if (isOver.compareAndSet(false, true)) {
                vertx.cancelTimer(timer);
                confirm(prefix, lease, onConfirmed);
            }
        }));
    }

    private void confirm(int prefix, long lease, Consumer<Boolean> onConfirmed) {
        PrefixState state = states.get(prefix);
        if (state.holds(lease, driver.nanos())) {
            onConfirmed.accept(true);
        } else if (lease == 0 || state.token() != lease) {
            onConfirmed.accept(false);
        } else {
            vertx.setTimer(CONFIRM_MILLIS, later -> confirm(prefix, lease, onConfirmed));
        }
    }

    /** Commands of another node are about to run here. */
    RecordedRequest record(int prefix, RequestId id) {
        return new RecordedRequest(replies, held, prefix, id);
    }

    /**
     * Finds out what has become of commands whose replies were lost. Like a command, it is answered once the lease is confirmed and enough members have its write.
     *
     * @param onSettled called on any thread; with null if this node is not the primary
     */
    void settle(int prefix, RequestId id, Consumer<ReplyCache.@Nullable Outcome> onSettled) {
        long lease = lease(prefix);
        ReplyCache.Outcome outcome = cache.atomically(() -> cache.oneWriterKeys().<ReplyCache.@Nullable Outcome>run(() -> {}, () -> {
            if (!isHere(prefix)) {
                return null;
            }
            ReplyCache.Outcome found = replies.settle(replies.key(prefix, id), id.number());
            onWritten(prefix);
            return found;
        }));
        if (outcome == null) {
            onSettled.accept(null);
        } else {
            confirm(prefix, lease, written(prefix), isCertain -> onSettled.accept(isCertain ? outcome : null));
        }
    }

    /** Whether another node seems to be the primary. */
    public boolean isKnown(int prefix) {
        return known(prefix) != null;
    }

    /** Who seems to be the primary; null if nobody knows, or if it is this node. */
    @Nullable MemberRecord known(int prefix) {
        return states.get(prefix).holder;
    }

    PrefixState state(int prefix) {
        return states.get(prefix);
    }

    /**
     * Finds out where commands can run. This node may become the primary for that.
     *
     * @param onFound called on the control thread
     */
    void find(int prefix, Consumer<PrefixState.CommandTarget> onFound) {
        control.runOnContext(now -> search.begin(states.get(prefix), onFound));
    }

    /** A member has run commands. */
    void learn(int prefix, MemberRecord member) {
        PrefixState state = states.get(prefix);
        if (state.holder != member) {
            state.holder = member;
        }
    }

    /** A member has not answered, or is not the primary any more. */
    void forget(int prefix, MemberRecord member, boolean isUnreachable) {
        control.runOnContext(now -> {
            states.get(prefix).forget(member);
            if (isUnreachable) {
                members.onUnreachable(member);
            }
        });
    }

    /**
     * Another node becomes the primary.
     *
     * @param onStopped called when no command runs here any more
     */
    void onClaim(int prefix, Runnable onStopped) {
        control.runOnContext(now -> steps.onClaim(states.get(prefix), onStopped));
    }

    /** Hands over to other nodes, before this one stops. Clients of this node are served as before. If there are no others, it remains the primary. */
    public Future<Void> handOver() {
        if (prefixes.isEmpty() || members.living().size() == 1) {
            return Future.succeededFuture();
        }
        Promise<Void> done = Promise.promise();
        control.runOnContext(now -> {
            members.leave();
            steps.end(states, done::complete);
        });
        return done.future();
    }

    public void close() {
        control.runOnContext(now -> {
            vertx.cancelTimer(timer);
            vertx.cancelTimer(successionTimer);
            addresses.end();
        });
    }
}

package io.grapevine.redis.failover;

import io.grapevine.base.Origin;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.net.link.PeerQuestion;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.redis.failover.PrimaryChoice.Quorum;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link Topology} of this node's region, and tells other nodes about this one. It does nothing until it is asked or {@linkplain #watch told to}. Thread-safe. */
public final class RedisDirectory {

    /** Besides the leader, each node watches the same few members: those that were started first. So a large region needs no connection for each pair. */
    private static final int MAX_WATCHED = 8;
    /** A node that is silent for so long is no longer the primary. That loses nothing, and some clients take five more seconds to follow. */
    private static final long SILENCE_MILLIS = 1_500;
    private static final long TICK_MILLIS = 100;
    private static final Comparator<MemberRecord> FIRST_STARTED = Comparator.comparingLong(MemberRecord::startMillis).thenComparing(MemberRecord::origin);

    private final Vertx vertx;
    private final Context context;
    private final Supplier<LocalView> local;
    private final Supplier<NodeLinks> nodeLinks;
    private final List<Consumer<Topology>> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Topology topology;

    /** All that follows is changed only on {@link #context}. */
    private final PrimaryChoice choice;
    private final Map<Origin, PeerWatch> watches = new HashMap<>();
    /** Questions of nodes that know the present {@link #own}. */
    private final Set<PeerQuestion> waiting = new LinkedHashSet<>();
    private final Promise<Topology> settled = Promise.promise();
    private volatile Presence own;
    /** Null unless this node watches others. */
    private @Nullable PeerLinks links;
    private long timer = -1;
    private boolean isClosed;

    /** @param nodeLinks asked only when this node watches others */
    public RedisDirectory(Vertx vertx, Presence ports, StrongScope scope, Supplier<LocalView> local, Supplier<NodeLinks> nodeLinks) {
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.own = ports;
        this.choice = new PrimaryChoice(scope);
        this.local = local;
        this.nodeLinks = nodeLinks;
    }

    /** Answers the nodes that watch this one. */
    public void answerOn(NodeLinks on) {
        on.answer(Presence.QUESTION, (asked, content) -> onQuestion(asked, Presence.decode(content)));
    }

    private void onQuestion(PeerQuestion asked, @Nullable Presence known) {
        asked.onCancel(() -> context.runOnContext(now -> waiting.remove(asked)));
        context.runOnContext(now -> {
            tick();
            if (own.equals(known)) {
                waiting.add(asked);
            } else {
                answer(asked);
            }
        });
    }

    /** Begins to watch the other nodes. The result completes when each has answered or failed to. */
    public Future<Topology> watch() {
        context.runOnContext(now -> {
            if (links == null && !isClosed) {
                links = nodeLinks.get().open(context, SILENCE_MILLIS);
                tick();
            }
        });
        return settled.future();
    }

    /** Null until the other nodes have been asked. */
    public @Nullable Topology topology() {
        return topology;
    }

    /** That of this node; 0 if it has none. */
    public int sentinelPort() {
        return own.sentinelPort();
    }

    /** That of this node; 0 if it has none. */
    public int rolePort() {
        return own.rolePort();
    }

    /** The listener hears of each change, when {@link #topology} shows it. It must not block. */
    public void addListener(Consumer<Topology> listener) {
        listeners.add(listener);
    }

    /** Looks at this node now, and not at the next tick. */
    public void refresh() {
        context.runOnContext(now -> {
            if (timer >= 0) {
                tick();
            }
        });
    }

    public void close() {
        context.runOnContext(now -> {
            isClosed = true;
            vertx.cancelTimer(timer);
            watches.values().forEach(PeerWatch::stop);
        });
    }

    private void tick() {
        if (isClosed || own.port() == 0) {
            return;
        }
        if (timer < 0) {
            timer = vertx.setPeriodic(TICK_MILLIS, id -> tick());
        }
        LocalView view = local.get();
        if (view.isReady() != (own.readySinceMillis() != 0)) {
            announce(own.readySince(view.isReady() ? System.currentTimeMillis() : 0));
        }
        if (links != null) {
            review(view, links);
        }
    }

    private void announce(Presence next) {
        if (!next.equals(own)) {
            own = next;
            waiting.forEach(this::answer);
            waiting.clear();
        }
    }

    private void answer(PeerQuestion asked) {
        ByteBuffer content = own.encode();
        asked.connection().eventLoop().execute(() -> asked.answer(Kind.DONE, content));
    }

    private void review(LocalView view, PeerLinks open) {
        long nanos = System.nanoTime();
        RedisNode self = Objects.requireNonNull(own.of(view.self(), true));
        MemberRecord leader = view.leader();
        List<RedisNode> candidates = new ArrayList<>();
        List<RedisNode> others = new ArrayList<>();
        RedisNode leaderNode = null;
        int rank = 0;
        for (MemberRecord member : regionOf(view)) {
            boolean isLeader = leader != null && leader.origin().equals(member.origin());
            PeerWatch watch = member.origin().equals(view.self().origin()) ? null
                    : watches.computeIfAbsent(member.origin(), absent -> new PeerWatch(member, open, this::refresh));
            if (watch != null && watch.isIrrelevant()) {
                continue;
            }
            boolean isCandidate = rank++ < MAX_WATCHED;
            RedisNode node = watch == null ? self : watch.node();
            leaderNode = isLeader ? node : leaderNode;
            if (watch != null && (isCandidate || isLeader)) {
                watch.watch(nanos);
            } else if (watch != null) {
                watch.stop();
            }
            if (node != null && watch != null && watch.isReachable(nanos)) {
                others.add(node);
            }
            if (node != null && isCandidate && (watch == null || watch.isReachable(nanos))) {
                candidates.add(node);
            }
        }
        Topology before = topology;
        // A node that has just started would name itself.
        if (before == null || before.primary() == null) {
            if (watches.values().stream().anyMatch(PeerWatch::isPending)) {
                return;
            }
        }
        if (candidates.stream().noneMatch(RedisNode::isReady)) {
            candidates.add(self);
        }
        others.sort(Comparator.comparing(RedisNode::name));
        RedisNode primary = choice.choose(nanos, candidates, quorum(view, leaderNode), leaderNode);
        boolean isGone = primary != null && !primary.hasAddressOf(self) && others.stream().noneMatch(primary::hasAddressOf);
        // The majority may have replaced a primary that this node still reaches, or this node itself.
        boolean isInDoubt = isGone || primary != null && !view.hearsMajority();
        boolean isNamed = primary != null && primary.name().equals(self.name())
                || watches.values().stream().anyMatch(watch -> watch.isReachable(nanos) && watch.names(self.name()));
        publish(new Topology(self, primary, choice.nearest(self), others, isInDoubt && choice.isWaiting(), isNamed));
        announce(own.naming(primary));
    }

    /** A leader of this region counts only if it has described itself. Until then, the other sentinels may name it while this one would name another node. */
    private Quorum quorum(LocalView view, @Nullable RedisNode leaderNode) {
        MemberRecord leader = view.leader();
        if (leader == null) {
            return view.hasMajorityLeft() ? Quorum.STOPPED : Quorum.UNKNOWN;
        }
        PeerWatch watch = watches.get(leader.origin());
        boolean isOutOfReachOfClients = !Objects.equals(leader.region(), view.self().region()) || watch != null && watch.isIrrelevant();
        return leaderNode != null || isOutOfReachOfClients ? Quorum.REACHED : Quorum.UNKNOWN;
    }

    /** The members of this node's region, itself included, in the order of their starts. Forgets all others. */
    private List<MemberRecord> regionOf(LocalView view) {
        List<MemberRecord> region = new ArrayList<>(view.others());
        region.removeIf(member -> !Objects.equals(member.region(), view.self().region()));
        Set<Origin> living = region.stream().map(MemberRecord::origin).collect(Collectors.toSet());
        for (Origin gone : watches.keySet().stream().filter(origin -> !living.contains(origin)).toList()) {
            Objects.requireNonNull(watches.remove(gone)).stop();
        }
        region.add(view.self());
        region.sort(FIRST_STARTED);
        return region;
    }

    private void publish(Topology next) {
        if (!next.equals(topology)) {
            topology = next;
            listeners.forEach(listener -> listener.accept(next));
            settled.tryComplete(next);
        }
    }
}

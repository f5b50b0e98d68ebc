package io.grapevine.vertx;

import io.grapevine.Grapevine;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Completer;
import io.grapevine.cache.EntryEvent;
import io.grapevine.cache.EntryListener;
import io.grapevine.cache.MemberEvent;
import io.grapevine.cache.Subscription;
import io.vertx.core.Context;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a Vert.x instance has in the cluster while it is there. It passes on what other nodes change. */
final class JoinedNode implements EntryListener {

    private static final long ORDER_SECONDS = 10;
    private static final long FAREWELL_SECONDS = 2;
    private static final long LINGER_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(JoinedNode.class);

    private final Grapevine node;
    private final Names names;
    private final SharedEntries entries;
    private final Identity identity;
    private final Nodes nodes;
    private final Registrations registrations;
    private final EventBusNews news;
    private final HeldLocks locks;
    private final List<Subscription> subscriptions;
    private final Leftovers leftovers;
    private volatile NodeView view;
    /** Null if this node is not highly available. */
    private volatile @Nullable BlockingMap<?, ?> running;
    private volatile boolean full;

    /** Returns when all living members know this node. */
    JoinedNode(Grapevine node, Names names, RegistrationListener eventBus) {
        this.node = node;
        this.names = names;
        this.entries = new SharedEntries(node);
        this.identity = new Identity(node.members());
        this.nodes = new Nodes(entries, names, node.members(), identity);
        this.registrations = new Registrations(entries, names, node.members(), identity);
        this.news = new EventBusNews(node.name(), eventBus, registrations::list);
        this.locks = new HeldLocks(node);
        nodes.announce().toCompletableFuture().join();
        this.view = new LivingNodes(nodes, identity, null);
        this.subscriptions = List.of(node.cache().listen(this), node.members().listen(this::onMember));
        this.leftovers = new Leftovers(node, names);
        leftovers.start();
    }

    Grapevine node() {
        return node;
    }

    String id() {
        return identity.nodeId();
    }

    Nodes nodes() {
        return nodes;
    }

    HeldLocks locks() {
        return locks;
    }

    Names names() {
        return names;
    }

    <K, V> MapEntries<K, V> map(String name) {
        return new MapEntries<>(node.cache(), entries, names.map(name));
    }

    // ---- the event bus

    CompletionStage<@Nullable Void> add(String address, RegistrationInfo added) {
        CompletionStage<@Nullable Void> known = registrations.add(address, added);
        news.onChange(address);
        return known;
    }

    CompletionStage<@Nullable Void> remove(String address, RegistrationInfo removed) {
        CompletionStage<@Nullable Void> known = registrations.remove(address, removed);
        news.onChange(address);
        return known;
    }

    /** For the event bus. */
    EventBusNews news() {
        return news;
    }

    // ---- the nodes

    List<String> list() {
        return view.list();
    }

    /** The map in which nodes say what runs on them, so that others can take it over. From now on this node is one of the {@link OrderedNodes}. */
    <V> Map<String, V> order(String name) {
        locks.requireNamedVoters("high availability (HA)");
        BlockingMap<String, V> map = new BlockingMap<>(map(name), id(), this::isUnheard);
        running = map;
        return map;
    }

    /** Whether a node lives, but this one has not heard yet that it joined. Vert.x would take over what runs there: it takes all nodes that it does not know for dead. */
    private boolean isUnheard(String nodeId) {
        return !list().contains(nodeId) && nodes.living().contains(nodeId);
    }

    /** If the nodes are ordered, it returns when the others know that this one has joined, but for event loops, which do not wait. */
    void listen(NodeListener listener) {
        NodeView before = view;
        if (running != null) {
            OrderedNodes next = new OrderedNodes(node.cache().atomic(), entries, names, nodes, identity, listener);
            view = next;
            CompletableFuture<@Nullable Void> joined = next.start();
            if (!Context.isOnEventLoopThread()) {
                joined.copy().completeOnTimeout(null, ORDER_SECONDS, TimeUnit.SECONDS).join();
            }
        } else {
            view = new LivingNodes(nodes, identity, listener);
            view.wake();
        }
        before.end();
    }

    // ---- what others change

    private void onMember(MemberEvent event) {
        if (identity.hasChanged()) {
            nodes.restore();
            registrations.restoreAll();
        }
        if (event.kind() != MemberEvent.Kind.CHANGED) {
            news.onChange();
            view.wake();
        }
    }

    @Override
    public void onEvent(EntryEvent event) {
        CacheEntry entry = event.entry();
        String key = entry.key();
        if (!key.startsWith(names.prefix())) {
            return;
        }
        if (event.kind() == EntryEvent.Kind.EVICTED && !full) {
            full = true;
            LOG.warn("The cache is full, and shared data of Vert.x is being evicted; allowed: a higher cache.maxBytes");
        }
        boolean gone = event.kind() != EntryEvent.Kind.CREATED && event.kind() != EntryEvent.Kind.REPLACED;
        if (key.startsWith(names.consumers())) {
            Consumers consumers = Consumers.parse(entry);
            if (consumers == null) {
                return;
            }
            if (!key.startsWith(names.consumersOf(identity.memberId()))) {
                news.onChange(consumers.address());
            } else if (gone) {
                registrations.restore(consumers.address());
            }
        } else if (key.startsWith(names.nodes())) {
            if (gone && key.equals(names.node(identity.memberId()))) {
                nodes.restore();
            }
            view.wake();
        } else if (key.equals(names.order())) {
            view.wake();
        } else if (gone) {
            restoreRunning();
        }
    }

    private void restoreRunning() {
        BlockingMap<?, ?> map = running;
        if (map != null) {
            map.restore();
        }
    }

    @Override
    public void onLost(long count) {
        nodes.restore();
        registrations.restoreAll();
        restoreRunning();
        news.onChange();
        view.wake();
    }

    // ---- the end

    /**
     * Vert.x begins to close. Other nodes get the messages that they can handle as well, while the verticles of this one still answer those that are on their way.
     */
    CompletionStage<?> handOver() {
        return registrations.handOver().toCompletableFuture().thenCompose(count -> CompletableFuture.runAsync(() -> { },
                CompletableFuture.delayedExecutor(count == 0 ? 0 : LINGER_MILLIS, TimeUnit.MILLISECONDS, Completer.EXECUTOR)))
                .completeOnTimeout(null, FAREWELL_SECONDS, TimeUnit.SECONDS);
    }

    /** Takes back what the others know of this node. */
    void leave() {
        // From now on others take over what runs here, and remove its entry. If it came back, they would take it over once more.
        running = null;
        leftovers.end();
        view.end();
        subscriptions.forEach(Subscription::close);
        news.end();
        locks.end();
        CompletableFuture.allOf(registrations.end().toCompletableFuture(), nodes.end().toCompletableFuture())
                .completeOnTimeout(null, FAREWELL_SECONDS, TimeUnit.SECONDS).join();
    }
}

package io.grapevine.redis.messages;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Message;
import io.grapevine.cache.MessageReceiver;
import io.grapevine.cache.Messages;
import io.grapevine.cache.RedisSupport;
import io.grapevine.cache.SubscriberCounts;
import io.grapevine.cache.Subscription;
import io.grapevine.redis.command.ChannelKind;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Push;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.values.Glob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who has subscribed to what at this node, and how many at others. Messages come from the cache on a thread of their own, which puts them into the queues of the subscribers and
 * waits for none of them. While there are no subscribers, there is no such thread. Thread-safe.
 */
public final class Channels implements MessageReceiver {

    private final ByteKeyCache cache;
    private final Messages messages;
    private final SubscriberCounts counts;
    private final Map<ChannelKind, Map<ByteName, Subscribers>> all = new EnumMap<>(ChannelKind.class);
    /** The patterns by what their matches begin with, so that a message need not be compared with all. Changed under the node's lock. */
    private final PrefixTable<ByteName> patterns = new PrefixTable<>();
    private final RemoteSubscribers remote;
    private final AtomicLong lostCount = new AtomicLong();
    /** Is told under the node's lock when the first subscriber comes and when the last one goes. */
    private volatile Runnable onBusyOrQuiet = () -> {};
    /** These two are used under the node's lock. */
    private int subscriptionCount;
    private @Nullable Subscription receiving;

    /** The clients that have subscribed to one name, and when. */
    private static final class Subscribers {
        private final @Nullable Glob pattern;
        private final Map<Client, Message.Moment> since = new ConcurrentHashMap<>();

        Subscribers(ChannelKind kind, ByteName name) {
            pattern = kind == ChannelKind.PATTERN ? Glob.of(name.bytes()) : null;
        }

        boolean accepts(byte[] channel) {
            return pattern == null || pattern.accepts(channel, 0, channel.length);
        }
    }

    public Channels(ByteKeyCache cache) {
        this.cache = cache;
        for (ChannelKind kind : ChannelKind.values()) {
            all.put(kind, new ConcurrentHashMap<>());
        }
        this.messages = RedisSupport.messages(cache);
        this.counts = RedisSupport.subscriberCounts(cache);
        this.remote = new RemoteSubscribers(counts);
    }

    public Messages messages() {
        return messages;
    }

    /** To be called about once a second. */
    public void tick() {
        messages.releaseWaiting();
        counts.renew();
    }

    void onBusyOrQuiet(Runnable listener) {
        onBusyOrQuiet = listener;
    }

    private Map<ByteName, Subscribers> of(ChannelKind kind) {
        return all.getOrDefault(kind, Map.of());
    }

    // ---- subscribing, on the event loop of the client

    void subscribe(Client client, ChannelKind kind, ByteName name) throws CommandException {
        if (client.subscriptions().add(kind, name)) {
            changeSubscribers(() -> {
                if (subscriptionCount++ == 0) {
                    receiving = messages.receive(this);
                    onBusyOrQuiet.run();
                }
                Subscribers subscribers = of(kind).computeIfAbsent(name, absent -> new Subscribers(kind, name));
                subscribers.since.put(client, messages.now());
                if (subscribers.pattern != null) {
                    patterns.add(subscribers.pattern.prefix(), name);
                }
                counts.set(kind.ordinal(), name.bytes(), subscribers.since.size());
                return null;
            });
        }
    }

    /** The peers get the new counts, but the client's reply does not wait for that. */
    private void changeSubscribers(Supplier<@Nullable Void> change) {
        cache.router().gate().withoutWait(() -> cache.<@Nullable Void>atomically(change));
    }

    void unsubscribe(Client client, ChannelKind kind, ByteName name) {
        if (client.subscriptions().remove(kind, name)) {
            changeSubscribers(() -> {
                Subscribers subscribers = of(kind).get(name);
                if (subscribers != null) {
                    subscribers.since.remove(client);
                    if (subscribers.since.isEmpty()) {
                        of(kind).remove(name);
                        if (subscribers.pattern != null) {
                            patterns.remove(subscribers.pattern.prefix(), name);
                        }
                    }
                    counts.set(kind.ordinal(), name.bytes(), subscribers.since.size());
                }
                Subscription running = receiving;
                if (--subscriptionCount == 0 && running != null) {
                    running.close();
                    receiving = null;
                    onBusyOrQuiet.run();
                }
                return null;
            });
        }
    }

    /** Ends all subscriptions of a client. */
    public void unsubscribe(Client client) {
        for (ChannelKind kind : ChannelKind.values()) {
            client.subscriptions().all(kind).forEach(name -> unsubscribe(client, kind, name));
        }
    }

    /** Whether there are subscribers. For a thread that holds the node's lock. */
    boolean isBusy() {
        return subscriptionCount > 0;
    }

    // ---- what is there

    /** The names that somebody has subscribed to, at any node. */
    public Collection<ByteName> names(ChannelKind kind) {
        Set<ByteName> names = new LinkedHashSet<>(of(kind).keySet());
        names.addAll(remote.names(kind));
        return names;
    }

    /** The subscribers of all nodes. */
    int subscriberCount(ChannelKind kind, ByteName name) {
        Subscribers subscribers = of(kind).get(name);
        return (subscribers == null ? 0 : subscribers.since.size()) + remote.count(kind, name);
    }

    /** How many times a message to this channel is delivered, at all nodes together. */
    int receiverCount(Message.Kind messages, byte[] channel) {
        int count = remote.receiverCount(messages, channel);
        for (ChannelKind kind : ChannelKind.values()) {
            if (kind.messages == messages) {
                for (Map.Entry<ByteName, Subscribers> one : matching(kind, channel)) {
                    count += one.getValue().since.size();
                }
            }
        }
        return count;
    }

    private List<Map.Entry<ByteName, Subscribers>> matching(ChannelKind kind, byte[] channel) {
        Map<ByteName, Subscribers> names = of(kind);
        if (names.isEmpty()) {
            return List.of();
        }
        if (kind != ChannelKind.PATTERN) {
            ByteName name = new ByteName(channel);
            Subscribers subscribers = names.get(name);
            return subscribers == null ? List.of() : List.of(Map.entry(name, subscribers));
        }
        List<Map.Entry<ByteName, Subscribers>> found = new ArrayList<>();
        for (ByteName name : patterns.find(channel)) {
            Subscribers subscribers = names.get(name);
            if (subscribers != null && subscribers.accepts(channel)) {
                found.add(Map.entry(name, subscribers));
            }
        }
        return found;
    }

    // ---- delivering, on the thread of the sender

    @Override
    public void onMessage(Message message) {
        deliver(message.kind(), message.channel(), message.payload(), message::isFor);
    }

    @Override
    public void onLost(long count) {
        lostCount.addAndGet(count);
    }

    /** Messages that were dropped because more arrived than this node could deliver. */
    public long lostCount() {
        return lostCount.get();
    }

    /** Disconnects the clients of this node whose subscriptions may match a channel with this prefix. */
    void disconnectSubscribers(byte[] prefix, String reason) {
        for (ChannelKind kind : List.of(ChannelKind.CHANNEL, ChannelKind.PATTERN)) {
            of(kind).forEach((name, subscribers) -> {
                byte[] literal = subscribers.pattern == null ? name.bytes() : subscribers.pattern.prefix();
                int mismatch = Arrays.mismatch(literal, prefix);
                if (mismatch < 0 || mismatch == prefix.length || subscribers.pattern != null && mismatch == literal.length) {
                    subscribers.since.keySet().forEach(client -> client.pushes().disconnect(reason));
                }
            });
        }
    }

    /** Delivers a message to the subscribers of this node, and no other. */
    void deliver(byte[] channel, byte[] payload) {
        deliver(Message.Kind.PLAIN, channel, payload, since -> true);
    }

    private void deliver(Message.Kind messages, byte[] channel, byte[] payload, Predicate<Message.Moment> isFor) {
        for (ChannelKind kind : ChannelKind.values()) {
            if (kind.messages == messages) {
                for (Map.Entry<ByteName, Subscribers> one : matching(kind, channel)) {
                    deliver(kind, one.getKey(), one.getValue(), channel, payload, isFor);
                }
            }
        }
    }

    private static void deliver(ChannelKind kind, ByteName name, Subscribers subscribers, byte[] channel, byte[] payload, Predicate<Message.Moment> isFor) {
        Push resp2 = null;
        Push resp3 = null;
        for (Map.Entry<Client, Message.Moment> one : subscribers.since.entrySet()) {
            if (!isFor.test(one.getValue())) {
                continue;
            }
            Client client = one.getKey();
            if (client.isResp3()) {
                resp3 = resp3 == null ? Push.message(true, kind, name, channel, payload) : resp3;
                client.pushes().add(resp3);
            } else {
                resp2 = resp2 == null ? Push.message(false, kind, name, channel, payload) : resp2;
                client.pushes().add(resp2);
            }
        }
    }
}

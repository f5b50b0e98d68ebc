package io.grapevine.redis.messages;

import io.grapevine.base.Origin;
import io.grapevine.cache.Message;
import io.grapevine.cache.SubscriberCounts;
import io.grapevine.redis.command.ChannelKind;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.values.Glob;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** How many subscribers channels and patterns have at other nodes. Nodes that are no members any more do not count. Thread-safe. */
final class RemoteSubscribers implements SubscriberCounts.Listener {

    private final SubscriberCounts source;
    /** Changed under the node's lock. */
    private final Map<ChannelKind, Map<ByteName, Name>> all = new EnumMap<>(ChannelKind.class);
    /** The patterns by what their matches begin with. Used under the node's lock. */
    private final PrefixTable<Name> patterns = new PrefixTable<>();

    /** The numbers for one name, by node. They are read and changed under the node's lock. */
    private static final class Name {
        private final @Nullable Glob pattern;
        private final Map<Origin, Integer> counts = new TreeMap<>();

        Name(@Nullable Glob pattern) {
            this.pattern = pattern;
        }

        int count(Predicate<Origin> isMember) {
            int sum = 0;
            for (Map.Entry<Origin, Integer> one : counts.entrySet()) {
                sum += isMember.test(one.getKey()) ? one.getValue() : 0;
            }
            return sum;
        }
    }

    RemoteSubscribers(SubscriberCounts source) {
        this.source = source;
        for (ChannelKind kind : ChannelKind.values()) {
            all.put(kind, new ConcurrentHashMap<>());
        }
        source.setListener(this);
    }

    private Map<ByteName, Name> of(ChannelKind kind) {
        return all.getOrDefault(kind, Map.of());
    }

    @Override
    public void onCount(Origin node, int kind, byte[] name, int count) {
        ChannelKind type = ChannelKind.ofNumber(kind);
        if (type == null) {
            return;
        }
        ByteName key = new ByteName(name);
        if (count > 0) {
            Name named = of(type).computeIfAbsent(key, absent -> new Name(type == ChannelKind.PATTERN ? Glob.of(name) : null));
            named.counts.put(node, count);
            if (named.pattern != null) {
                patterns.add(named.pattern.prefix(), named);
            }
            return;
        }
        Name known = of(type).get(key);
        if (known != null && known.counts.remove(node) != null && known.counts.isEmpty()) {
            of(type).remove(key);
            if (known.pattern != null) {
                patterns.remove(known.pattern.prefix(), known);
            }
        }
    }

    int count(ChannelKind kind, ByteName name) {
        return of(kind).containsKey(name) ? source.read(isMember -> {
            Name known = of(kind).get(name);
            return known == null ? 0 : known.count(isMember);
        }) : 0;
    }

    /** How many times a message to this channel is delivered at other nodes. */
    int receiverCount(Message.Kind messages, byte[] channel) {
        if (all.values().stream().allMatch(Map::isEmpty)) {
            return 0;
        }
        return source.read(isMember -> {
            int count = 0;
            for (ChannelKind kind : ChannelKind.values()) {
                if (kind.messages != messages) {
                    continue;
                } else if (kind == ChannelKind.PATTERN) {
                    for (Name name : patterns.find(channel)) {
                        count += name.pattern != null && name.pattern.accepts(channel, 0, channel.length) ? name.count(isMember) : 0;
                    }
                } else {
                    Name name = of(kind).get(new ByteName(channel));
                    count += name == null ? 0 : name.count(isMember);
                }
            }
            return count;
        });
    }

    /** The names that clients of other nodes have subscribed to. */
    Collection<ByteName> names(ChannelKind kind) {
        return of(kind).isEmpty() ? List.of() : source.read(isMember -> {
            Collection<ByteName> names = new LinkedHashSet<>();
            of(kind).forEach((name, known) -> {
                if (known.count(isMember) > 0) {
                    names.add(name);
                }
            });
            return names;
        });
    }
}

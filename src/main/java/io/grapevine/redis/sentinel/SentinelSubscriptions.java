package io.grapevine.redis.sentinel;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.sentinel.Sentinel.Event;
import io.grapevine.redis.values.Glob;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The channels and patterns of one client of the sentinel port. */
final class SentinelSubscriptions {

    /** More than a sentinel of Redis has kinds of events. */
    private static final int MAX_COUNT = 128;
    private static final int MAX_NAME_BYTES = 128;

    private final SocketAddress reached;
    private final Set<String> channels = new LinkedHashSet<>();
    private final Set<String> patterns = new LinkedHashSet<>();

    /** @param reached the address at which the client has reached this machine */
    SentinelSubscriptions(SocketAddress reached) {
        this.reached = reached;
    }

    boolean isEmpty() {
        return count() == 0;
    }

    void clear() {
        channels.clear();
        patterns.clear();
    }

    private int count() {
        return channels.size() + patterns.size();
    }

    /** @param recent events that the new subscriptions get at once */
    void subscribe(boolean isPattern, Request request, List<Event> recent, Reply reply) throws CommandException {
        if (count() + request.count() - 1 > MAX_COUNT || IntStream.range(1, request.count()).anyMatch(i -> request.length(i) > MAX_NAME_BYTES)) {
            throw new CommandException("ERR a client of the sentinel port may have " + MAX_COUNT + " subscriptions, of " + MAX_NAME_BYTES + " bytes each");
        }
        List<String> added = new ArrayList<>();
        for (String name : names(request)) {
            if ((isPattern ? patterns : channels).add(name)) {
                added.add(name);
            }
            confirm(isPattern ? "psubscribe" : "subscribe", name, reply);
        }
        recent.forEach(event -> deliver(event, isPattern ? List.of() : added, isPattern ? added : List.of(), reply));
    }

    void unsubscribe(boolean isPattern, Request request, Reply reply) {
        Set<String> from = isPattern ? patterns : channels;
        String kind = isPattern ? "punsubscribe" : "unsubscribe";
        List<String> names = request.count() > 1 ? names(request) : List.copyOf(from);
        for (String name : names) {
            from.remove(name);
            confirm(kind, name, reply);
        }
        if (names.isEmpty()) {
            reply.push(3);
            reply.text(kind);
            reply.none();
            reply.number(count());
        }
    }

    void deliver(Event event, Reply reply) {
        deliver(event, channels, patterns, reply);
    }

    private void deliver(Event event, Collection<String> toChannels, Collection<String> toPatterns, Reply reply) {
        String channel = event.channel();
        String message = event.message().apply(reached);
        if (toChannels.contains(channel)) {
            push(List.of("message", channel, message), reply);
        }
        byte[] bytes = channel.getBytes(StandardCharsets.UTF_8);
        for (String pattern : toPatterns) {
            if (Glob.of(pattern.getBytes(StandardCharsets.UTF_8)).accepts(bytes, 0, bytes.length)) {
                push(List.of("pmessage", pattern, channel, message), reply);
            }
        }
    }

    private static List<String> names(Request request) {
        return IntStream.range(1, request.count()).mapToObj(request::text).toList();
    }

    private void confirm(String kind, String name, Reply reply) {
        reply.push(3);
        reply.text(kind);
        reply.text(name);
        reply.number(count());
    }

    private static void push(List<String> texts, Reply reply) {
        reply.push(texts.size());
        texts.forEach(reply::text);
    }
}

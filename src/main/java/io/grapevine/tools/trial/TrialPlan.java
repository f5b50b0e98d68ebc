package io.grapevine.tools.trial;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * What a trial does.
 *
 * @param urls the nodes, as {@code http://host:port}; if it is only one, the others are found by it
 * @param token empty for none
 * @param tls for nodes with TLS
 * @param nanos how long clients send commands
 * @param clients how many there are for each node
 * @param seed selects what they do
 * @param prefixes beginnings of keys for which the nodes have rules of their own
 */
public record TrialPlan(List<String> urls, String token, SSLSocketFactory tls, long nanos, int clients, long seed, Prefixes prefixes) {

    public static final int MAX_CLIENTS = 200;

    /**
     * Beginnings of keys. The trial adds its own name to each.
     *
     * @param oneWriter of strong keys, which are tested with counters and queues
     * @param atomic of strong keys, which are tested with locks
     * @param sources of {@code sources} that are a Redis server, which then gets the trial's keys
     */
    public record Prefixes(List<String> oneWriter, List<String> atomic, List<String> sources) {

        public Prefixes {
            oneWriter = List.copyOf(oneWriter);
            atomic = List.copyOf(atomic);
            sources = List.copyOf(sources);
        }

        /** Adds prefixes of {@code strong.keys}, which are tested with counters, queues and locks. */
        public Prefixes withStrong(Collection<String> strong) {
            return new Prefixes(union(oneWriter, strong), union(atomic, strong), sources);
        }

        private static List<String> union(List<String> some, Collection<String> more) {
            return Stream.concat(some.stream(), more.stream()).distinct().toList();
        }
    }

    public TrialPlan {
        urls = List.copyOf(urls);
        if (clients < 1 || clients > MAX_CLIENTS) {
            throw new IllegalArgumentException("clients cannot be " + clients);
        }
    }

    /** The token is never printed. */
    @Override
    public String toString() {
        return "a trial of " + urls + " with the seed " + seed;
    }
}

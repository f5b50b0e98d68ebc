package io.grapevine.cache.traffic;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * How often a key was used, per second, as the mean of the last minute.
 *
 * @param misses the reads that did not find the key
 * @param client the client that sent most of the requests; null if no single client is known to have done so
 * @param clientRequests a lower bound for the rate of that client's requests
 */
public record KeyRate(KeyName key, double reads, double misses, double writes, double evictions, @Nullable String client, double clientRequests) {

    /** The share from which a client is named. Rates are sampled, so a bare majority may be chance. */
    private static final double CLEAR_MAJORITY = 0.6;

    /** For a client that is only known to have a majority. */
    public KeyRate(KeyName key, double reads, double misses, double writes, double evictions, @Nullable String client) {
        this(key, reads, misses, writes, evictions, client, client == null ? 0 : (reads + writes) / 2);
    }

    public double requests() {
        return reads + writes;
    }

    /** Adds up the rates of one key on several nodes. */
    static KeyRate sum(List<KeyRate> rates) {
        KeyRate total = new KeyRate(rates.get(0).key, sum(rates, KeyRate::reads), sum(rates, KeyRate::misses), sum(rates, KeyRate::writes),
                sum(rates, KeyRate::evictions), null);
        Map<String, Double> byClient = new TreeMap<>();
        for (KeyRate rate : rates) {
            if (rate.client != null) {
                byClient.merge(rate.client, rate.clientRequests, Double::sum);
            }
        }
        return byClient.entrySet().stream().filter(sent -> sent.getValue() > CLEAR_MAJORITY * total.requests()).findFirst()
                .map(sent -> total.withClient(sent.getKey(), sent.getValue())).orElse(total);
    }

    private static double sum(List<KeyRate> rates, ToDoubleFunction<KeyRate> figure) {
        return rates.stream().mapToDouble(figure).sum();
    }

    /** Keeps the client only if it has sent most of a part of the requests, even if all other clients' requests are in that part. */
    KeyRate withClientOf(double part) {
        return requests() - clientRequests < part / 2 ? this : withClient(null, 0);
    }

    KeyRate withClient(@Nullable String name, double rate) {
        return new KeyRate(key, reads, misses, writes, evictions, name, rate);
    }

    KeyRate withoutEvictions() {
        return new KeyRate(key, reads, misses, writes, 0, client, clientRequests);
    }
}

package io.grapevine.cache.traffic;

import java.util.List;

/**
 * What the keys with one prefix take, and how they are used. Rates are per second, as the mean of the last minute.
 *
 * @param isKey whether the prefix is the whole name of one large key
 * @param bytes what the entries count towards {@code cache.maxBytes}
 * @param strongBytes the part of {@code bytes} that is in strong keys
 * @param misses the reads that did not find their key
 * @param children longer prefixes that matter, the largest first. Their figures are included in these
 */
public record PrefixUsage(KeyName prefix, boolean isKey, long keys, long keysWithoutTtl, long bytes, long bytesWithoutTtl, long strongBytes, double reads, double misses,
        double writes, double evictions, List<PrefixUsage> children) {}

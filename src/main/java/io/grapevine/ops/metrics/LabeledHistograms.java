package io.grapevine.ops.metrics;

import io.grapevine.cache.traffic.LatencyHistogram;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;
import java.util.function.Supplier;

/** Shows histograms that others keep as one Prometheus metric with a label. They are read at each scrape. */
record LabeledHistograms(String name, String help, String label, Supplier<Map<String, LatencyHistogram>> histograms) implements Collector {

    /** Each is also a bound of {@link LatencyHistogram}. */
    private static final long[] BOUND_MICROS = {1, 5, 25, 100, 250, 1_000, 2_500, 10_000, 25_000, 100_000, 1_000_000};

    @Override
    public HistogramSnapshot collect() {
        HistogramSnapshot.Builder snapshot = HistogramSnapshot.builder().name(name).help(help);
        histograms.get().forEach((value, histogram) -> snapshot.dataPoint(HistogramDataPointSnapshot.builder()
                .labels(Labels.of(label, value))
                .classicHistogramBuckets(buckets(histogram))
                .sum(histogram.totalNanos() / 1e9)
                .build()));
        return snapshot.build();
    }

    private static ClassicHistogramBuckets buckets(LatencyHistogram histogram) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (long micros : BOUND_MICROS) {
            long within = histogram.countUpTo(1_000 * micros);
            buckets.bucket(micros / 1e6, within - below);
            below = within;
        }
        return buckets.bucket(Double.POSITIVE_INFINITY, histogram.count() - below).build();
    }
}

package io.grapevine.ops.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A gauge with a label whose values come and go, such as the names of nodes. */
record NamedGauges(MultiGauge gauge, String label, Supplier<Map<String, Double>> values) {

    void refresh() {
        List<Row<?>> rows = new ArrayList<>();
        values.get().forEach((name, value) -> rows.add(Row.of(Tags.of(label, name), value)));
        gauge.register(rows, true);
    }
}

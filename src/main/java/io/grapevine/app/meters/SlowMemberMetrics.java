package io.grapevine.app.meters;

import io.grapevine.driver.NodeDriver;
import io.grapevine.ops.metrics.NodeMetrics;
import java.util.Map;
import java.util.TreeMap;

/** Registers the metrics about members that delay writes. */
public final class SlowMemberMetrics {

    private SlowMemberMetrics() {}

    public static void bind(NodeMetrics metrics, NodeDriver driver) {
        metrics.gauges(
                "grapevine.member.slow",
                "1 for each member that keeps delaying writes much more than a majority does. Check its CPU, its"
                        + " garbage collection and its network.",
                "member",
                () -> slowMembers(driver));
        metrics.gauge(
                "grapevine.standby",
                "1 while the node fails its readiness probe because it was slow. It returns by itself.",
                driver,
                source -> source.<Boolean>call((node, now) -> node.isOnStandby()) ? 1 : 0);
    }

    private static Map<String, Double> slowMembers(NodeDriver driver) {
        Map<String, Double> values = new TreeMap<>(Map.of(driver.name(), 0.0));
        driver.run((node, now) -> node.slowMembers().forEach(name -> values.put(name, 1.0)));
        return values;
    }
}

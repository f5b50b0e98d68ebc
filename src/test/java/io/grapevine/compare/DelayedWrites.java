package io.grapevine.compare;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import io.grapevine.compare.HttpCopies.Host;
import io.grapevine.testkit.Namespaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Measures what a round trip of 1 ms between the nodes costs the writers of 20 KB. The packets between the nodes pass
 * through {@link LongLinks} with and without the delay, so both rates include the CPU time of that relay.
 */
final class DelayedWrites {

    private static final int VALUE_BYTES = 20_000;
    private static final int ONE_WAY_MICROS = 500;
    private static final String ROW = "`PUT` of 20 KB through a relay";
    private static final String FAR_ROW = ROW + ", with a round trip of 1 ms";

    private record Build(WebSessions pages, Series near, Series far) {

        String name() {
            return pages.copies().name();
        }

        double writesPerSecond(double seconds) throws IOException {
            CheckedLoad.Result result = CheckedLoad.closedLoop(pages.copies().target(), pages.mix(100), seconds);
            pages.awaitLastWrite();
            return result.perSecond();
        }
    }

    private DelayedWrites() {}

    /** @param jars by the names of the builds, which take turns */
    static void measure(
            Map<String, Path> jars,
            Path directory,
            int rounds,
            double seconds,
            double maxWarmUpSeconds,
            ResultTable table)
            throws IOException {
        int count = HttpCopies.SERVERS;
        List<Build> builds = new ArrayList<>();
        try (Namespaces namespaces = Namespaces.make(count, new Random());
                LongLinks links = new LongLinks(namespaces, 1, new int[count][count], TimeUnit.MICROSECONDS, 0, 1);
                Closer closer = Closer.create()) {
            links.useLargestPackets();
            Map<HttpCopies, List<CheckedLoad.Script>> loads = new LinkedHashMap<>();
            for (Map.Entry<String, Path> jar : jars.entrySet()) {
                HttpCopies nodes =
                        new GrapevineCopies(jar.getKey(), jar.getValue(), Host.behindRelay(namespaces), directory);
                closer.register(nodes::close);
                nodes.start();
                WebSessions pages = WebSessions.ofSize(nodes, VALUE_BYTES);
                builds.add(new Build(pages, new Series(), new Series()));
                loads.put(nodes, List.of(pages.mix(100)));
            }
            System.err.println(
                    "Warmed up in " + WarmUp.inTurns(loads, maxWarmUpSeconds).values());
            for (int turn = 0; turn < 2 * rounds; turn++) {
                // Near, far, far, near: neither gains from a warm-up that still goes on. Nor does a build.
                boolean isFar = (turn + 1) / 2 % 2 == 1;
                links.setDelay(isFar ? ONE_WAY_MICROS : 0);
                for (Build build : turn / 2 % 2 == 0 ? builds : Lists.reverse(builds)) {
                    (isFar ? build.far : build.near).add(build.writesPerSecond(seconds));
                }
            }
            builds.forEach(build -> build.pages.awaitReplicated());
        }
        builds.forEach(build -> addRows(build, table));
        if (builds.size() > 1) {
            builds.forEach(build -> addRatios(builds.get(0), build, table));
        }
    }

    private static void addRows(Build build, ResultTable table) {
        table.add(ROW + ": requests/s", build.name(), build.near);
        table.add(FAR_ROW + ": requests/s", build.name(), build.far);
        table.add(
                ROW + ": with the round trip, divided by without",
                build.name(),
                build.far.median() / build.near.median());
    }

    private static void addRatios(Build ours, Build theirs, ResultTable table) {
        String ratio = ": Grapevine's divided by theirs";
        table.add(ROW + ratio, theirs.name(), ours.near.over(theirs.near).median());
        table.add(FAR_ROW + ratio, theirs.name(), ours.far.over(theirs.far).median());
    }
}

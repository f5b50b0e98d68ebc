package io.grapevine.compare;

import io.grapevine.compare.HttpCopies.Host;
import io.grapevine.testkit.Namespaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Measures what a round trip of 1 ms between the nodes costs the writers of 20 KB. The packets between the nodes pass
 * through {@link LongLinks} with and without the delay, so both rates include the CPU time of that relay.
 */
final class DelayedWrites {

    private static final int VALUE_BYTES = 20_000;
    private static final int ONE_WAY_MICROS = 500;

    private DelayedWrites() {}

    static void measure(
            String side,
            Path jar,
            Path directory,
            int rounds,
            double seconds,
            double maxWarmUpSeconds,
            ResultTable table)
            throws IOException {
        int count = HttpCopies.SERVERS;
        Series near = new Series();
        Series far = new Series();
        try (Namespaces namespaces = Namespaces.make(count, new Random());
                LongLinks links = new LongLinks(namespaces, 1, new int[count][count], TimeUnit.MICROSECONDS, 0, 1);
                HttpCopies nodes = new GrapevineCopies(side, jar, Host.behindRelay(namespaces), directory)) {
            links.useLargestPackets();
            nodes.start();
            WebSessions pages = WebSessions.ofSize(nodes, VALUE_BYTES);
            System.err.println("Warmed up in " + WarmUp.of(nodes, List.of(pages.mix(100)), maxWarmUpSeconds));
            for (int turn = 0; turn < 2 * rounds; turn++) {
                // Near, far, far, near: neither gains from a warm-up that still goes on.
                boolean isFar = (turn + 1) / 2 % 2 == 1;
                links.setDelay(isFar ? ONE_WAY_MICROS : 0);
                CheckedLoad.Result result = CheckedLoad.closedLoop(nodes.target(), pages.mix(100), seconds);
                (isFar ? far : near).add(result.perSecond());
            }
            pages.awaitReplicated();
        }
        String row = "`PUT` of 20 KB through a relay";
        table.add(row + ": requests/s", side, near);
        table.add(row + ", with a round trip of 1 ms: requests/s", side, far);
        table.add(row + ": with the round trip, divided by without", side, far.median() / near.median());
    }
}

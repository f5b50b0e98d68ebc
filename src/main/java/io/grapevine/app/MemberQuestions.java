package io.grapevine.app;

import io.grapevine.base.ProductVersion;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.exchange.MemberReport;
import io.grapevine.http.exchange.MemberReports;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.MemberRequests;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.node.ClusterView;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Asks other members for their version and memory when somebody wants to see them, and answers the same question. Nothing is sent while nobody looks.
 *
 * <p>An answer has the bytes of the entries, their limit and the used heap as 8 bytes each, and then the version.
 */
final class MemberQuestions {

    private static final byte REPORT = 32;
    private static final long SILENCE_MILLIS = 1_000;

    private final NodeDriver driver;
    private final MemberRequests requests;

    MemberQuestions(NodeDriver driver, NodeLinks nodeLinks) {
        this.driver = driver;
        this.requests = nodeLinks.requests(REPORT, SILENCE_MILLIS, MemberRequests.Connections.REUSED);
        nodeLinks.answer(REPORT, (asked, content) -> asked.answer(Kind.DONE, encode(own())));
    }

    private MemberReport own() {
        Runtime memory = Runtime.getRuntime();
        return driver.call((node, now) -> new MemberReport(driver.name(), ProductVersion.number(), node.map().liveBytes(), node.maxBytes(),
                memory.totalMemory() - memory.freeMemory()));
    }

    /** As {@link MemberReports#of}. */
    Future<List<MemberReport>> of(List<String> names) {
        ClusterView view = driver.call((node, now) -> node.view(now));
        List<MemberRecord> wanted = view.members().stream()
                .filter(member -> member.state() == MemberState.ALIVE && (names.isEmpty() || names.contains(member.name())))
                .limit(MemberReports.MOST).toList();
        List<MemberReport> reports = new ArrayList<>();
        List<MemberRecord> others = new ArrayList<>();
        for (MemberRecord member : wanted) {
            if (member.origin().equals(view.self().origin())) {
                reports.add(own());
            } else if (view.connected() && member.can(MemberTraits.BATCHES)) {
                others.add(member);
            }
        }
        return requests.ask(others, ByteBuffer.allocate(0), (name, content, roundTripNanos) -> decode(name, content)).map(all -> {
            reports.addAll(all.replies().values());
            reports.sort(Comparator.comparing(MemberReport::name));
            return reports;
        });
    }

    private static ByteBuffer encode(MemberReport report) {
        byte[] version = report.version().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(3 * Long.BYTES + version.length)
                .putLong(report.bytes()).putLong(report.maxBytes()).putLong(report.heapBytes()).put(version).flip();
    }

    private static MemberReport decode(String name, ByteBuffer content) {
        long bytes = content.getLong();
        long maxBytes = content.getLong();
        long heapBytes = content.getLong();
        return new MemberReport(name, StandardCharsets.UTF_8.decode(content).toString(), bytes, maxBytes, heapBytes);
    }
}

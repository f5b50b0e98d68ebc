package io.grapevine.app;

import io.grapevine.cache.traffic.ClusterTraffic;
import io.grapevine.cache.traffic.TrafficCodec;
import io.grapevine.cache.traffic.TrafficQuery;
import io.grapevine.cache.traffic.TrafficReport;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.MemberRequests;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.node.ClusterView;
import io.grapevine.node.Node;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Asks the other nodes for their traffic when somebody wants to see that of the cluster, and answers the same question. Thread-safe. */
final class TrafficQuestions {

    private static final byte TRAFFIC = 48;
    /** In a larger cluster, the others are reported as unanswered. */
    private static final int MAX_ASKED = MemberRequests.MAX_CONCURRENT;
    /** A flooded node answers late, and it is the one that operators are looking for. */
    private static final long SILENCE_MILLIS = 3_000;

    private final NodeDriver driver;
    private final Function<TrafficQuery, TrafficReport> own;
    private final MemberRequests requests;

    /** @param own makes the report of this node */
    TrafficQuestions(NodeDriver driver, NodeLinks nodeLinks, Function<TrafficQuery, TrafficReport> own) {
        this.driver = driver;
        this.own = own;
        this.requests = nodeLinks.requests(TRAFFIC, SILENCE_MILLIS, MemberRequests.Connections.REUSED);
        nodeLinks.answer(TRAFFIC, (asked, content) -> asked.answer(Kind.DONE, TrafficCodec.encode(own.apply(TrafficCodec.decodeQuery(content)))));
    }

    /** Completes on the event loop of the caller. */
    Future<ClusterTraffic> ask(TrafficQuery query) {
        ClusterView view = driver.call(Node::view);
        List<TrafficReport> reports = new ArrayList<>(List.of(own.apply(query)));
        Set<String> unanswered = new TreeSet<>();
        List<MemberRecord> asked = new ArrayList<>();
        for (MemberRecord member : view.others()) {
            if (member.state().isLiving()) {
                unanswered.add(member.name());
                if (view.connected() && member.state() == MemberState.ALIVE && member.can(MemberTraits.BATCHES) && asked.size() < MAX_ASKED) {
                    asked.add(member);
                }
            }
        }
        return requests.ask(asked, TrafficCodec.encode(query), (name, content, roundTripNanos) -> TrafficCodec.decodeReport(name, content)).map(all -> {
            reports.addAll(all.replies().values());
            unanswered.removeAll(all.replies().keySet());
            return new ClusterTraffic(reports, List.copyOf(unanswered));
        });
    }
}

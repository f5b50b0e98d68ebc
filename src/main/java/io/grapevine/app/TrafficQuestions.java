package io.grapevine.app;

import io.grapevine.cache.traffic.ClusterTraffic;
import io.grapevine.cache.traffic.TrafficCodec;
import io.grapevine.cache.traffic.TrafficQuery;
import io.grapevine.cache.traffic.TrafficReport;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.Countdown;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLink;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.node.ClusterView;
import io.grapevine.node.Node;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Asks the other nodes for their traffic when somebody wants to see that of the cluster, and answers the same question. Thread-safe. */
final class TrafficQuestions {

    private static final byte TRAFFIC = 48;
    /** In a larger cluster, the others are reported as unanswered. */
    private static final int MAX_ASKED = 64;
    /** A flooded node answers late, and it is the one that operators are looking for. */
    private static final long SILENCE_MILLIS = 3_000;
    private static final long IDLE_MILLIS = 60_000;

    private final Vertx vertx;
    private final NodeDriver driver;
    private final Function<TrafficQuery, TrafficReport> own;
    private final Context control;
    /** For the thread of {@link #control}, as the timer that closes them. */
    private final PeerLinks links;
    private long timer = -1;

    /** @param own makes the report of this node */
    TrafficQuestions(Vertx vertx, NodeDriver driver, NodeLinks nodeLinks, Function<TrafficQuery, TrafficReport> own) {
        this.vertx = vertx;
        this.driver = driver;
        this.own = own;
        this.control = ((VertxInternal) vertx).createEventLoopContext();
        this.links = nodeLinks.open(control, SILENCE_MILLIS);
        nodeLinks.answer(TRAFFIC, (asked, content) -> asked.answer(Kind.DONE, TrafficCodec.encode(own.apply(TrafficCodec.decodeQuery(content)))));
    }

    /** Completes on the event loop of the caller. */
    Future<ClusterTraffic> ask(TrafficQuery query) {
        ClusterView view = driver.call(Node::view);
        List<TrafficReport> reports = new ArrayList<>(List.of(own.apply(query)));
        Set<String> unanswered = new TreeSet<>();
        List<MemberRecord> asked = new ArrayList<>();
        for (MemberRecord member : view.members()) {
            if (!member.origin().equals(view.self().origin()) && (member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT)) {
                unanswered.add(member.name());
                if (view.connected() && member.state() == MemberState.ALIVE && member.can(MemberTraits.BATCHES) && asked.size() < MAX_ASKED) {
                    asked.add(member);
                }
            }
        }
        CompletableFuture<ClusterTraffic> all = new CompletableFuture<>();
        control.runOnContext(now -> {
            vertx.cancelTimer(timer);
            timer = vertx.setTimer(IDLE_MILLIS, idle -> links.close());
            Countdown countdown = new Countdown(asked.size() + 1, () -> all.complete(new ClusterTraffic(reports, List.copyOf(unanswered))));
            for (MemberRecord member : asked) {
                ask(member, query, countdown, report -> {
                    reports.add(report);
                    unanswered.remove(member.name());
                });
            }
            countdown.countDown();
        });
        return Future.fromCompletionStage(all, vertx.getOrCreateContext());
    }

    private void ask(MemberRecord member, TrafficQuery query, Countdown countdown, Consumer<TrafficReport> onReport) {
        PeerLink.Receiver receiver = new PeerLink.Receiver() {
            @Override
            public void onAnswer(byte kind, ByteBuffer content) {
                try {
                    onReport.accept(TrafficCodec.decodeReport(member.name(), content));
                } catch (IOException e) {
                    // The member counts as unanswered.
                }
                countdown.countDown();
            }

            @Override
            public void onLost(boolean reached) {
                countdown.countDown();
            }
        };
        PeerLink link = links.to(member);
        // A node of an earlier release would close the connection at a question that it does not know.
        link.knows(TRAFFIC, isKnown -> {
            if (isKnown) {
                link.ask(TRAFFIC, TrafficCodec.encode(query), receiver);
            } else {
                countdown.countDown();
            }
        }, countdown::countDown);
    }
}

package io.grapevine.cache.strong;

import io.grapevine.base.Quorum;
import io.grapevine.cache.AckQuorum;
import io.grapevine.cache.AckResult;
import io.grapevine.cache.Acks;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.ClusterMembers;
import io.grapevine.node.Node;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.AppliedWaits;
import io.grapevine.strong.StrongService;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts the members that have the writes to strong keys which were answered on this node. Used under the node's lock. */
final class StrongAcks {

    /** As long as a write to a merged key waits for the members that are in sync. */
    private static final long SYNC_MILLIS = 1_000;

    private final ClusterMembers members;
    private final Acks acks;
    private final Quorum quorum;
    /** So many hold a committed write in any case, although they may not show it yet. */
    private final int quorumCount;
    private final AppliedWaits.Wait wait;

    /** @param onReached called once, under the node's lock */
    StrongAcks(StrongService service, Node node, Acks acks, Runnable onReached) {
        this.members = node.members();
        this.quorum = AckQuorum.of(node.roster(), acks);
        this.acks = acks;
        this.quorumCount = acks == Acks.LIVING || acks == Acks.REGION_MAJORITY ? 0 : new StrongCopies(service).guaranteedCount() + 1;
        this.wait = service.awaitApplied(progress -> {
            if (count().isReached()) {
                progress.end();
                onReached.run();
            }
        });
    }

    /** Completes when all living members but the late ones have applied the writes, and after a second at the latest. */
    static CompletableFuture<@Nullable Void> whenInSyncMembersShow(NodeDriver driver, StrongService service,
            Executor executor) {
        CompletableFuture<@Nullable Void> shown = new CompletableFuture<>();
        AppliedWaits.Wait wait = driver.call((node, now) -> service.awaitApplied(progress -> {
            if (node.members().living().stream().allMatch(member -> progress.isAppliedBy(member) || progress.isLate(member))) {
                progress.end();
                shown.complete(null);
            }
        }));
        return shown.completeOnTimeout(null, SYNC_MILLIS, TimeUnit.MILLISECONDS).thenRunAsync(() -> driver.run((node, now) -> wait.end()), executor);
    }

    private AckResult count() {
        Set<String> among = quorum.among();
        List<MemberRecord> living = members.living();
        Set<String> applied = new TreeSet<>();
        living.stream().filter(wait::isAppliedBy).forEach(member -> applied.add(member.name()));
        int ownCount = applied.remove(members.self().name()) ? 1 : 0;
        if (among != null) {
            applied.retainAll(among);
        }
        int needed = acks == Acks.LIVING ? living.size() : 1 + applied.size() + quorum.missing(applied);
        return new AckResult(Math.max(quorumCount, ownCount + applied.size()), needed);
    }

    /** Stops waiting, and returns how many members have the writes. */
    AckResult end() {
        wait.end();
        return count();
    }
}

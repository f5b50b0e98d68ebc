package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The members of the cluster, as one node sees them. Safe for use by any thread. */
public final class Members {

    private final NodeDriver driver;
    private final List<MemberWatch> watches = new CopyOnWriteArrayList<>();

    /** @hidden */
    @SuppressWarnings("InvalidBlockTag")
    public Members(NodeDriver driver) {
        this.driver = driver;
        driver.addEventListener(event -> watches.forEach(MemberWatch::wake));
    }

    /** The live members, including this node, sorted by name. One that has just been killed is among them until the others notice it. */
    public List<Member> list() {
        return List.copyOf(living().values());
    }

    /** This node. */
    public Member self() {
        return driver.call((node, now) -> Member.of(node.members().self()));
    }

    /**
     * Calls a listener for each change from now on. To miss nothing, listen first, and then read {@link #list}.
     *
     * @return the subscription; close it to stop the calls
     */
    public Subscription listen(MemberListener listener) {
        MemberWatch watch = new MemberWatch(this, driver.name(), notNull("listener", listener));
        watches.add(watch);
        watch.start();
        return () -> {
            watches.remove(watch);
            watch.end();
        };
    }

    // ---- for MemberWatch

    /** By the runs of the nodes, in the order of their names. */
    Map<Origin, Member> living() {
        Map<Origin, Member> living = new LinkedHashMap<>();
        driver.call((node, now) -> node.members().living()).forEach(record -> living.put(record.origin(), Member.of(record)));
        return living;
    }

    /** Whether a member that does not live any more was taken for dead, and did not say that it leaves. */
    boolean isDead(Origin run) {
        MemberRecord last = driver.call((node, now) -> node.members().get(run));
        return last == null || last.state() == MemberState.DEAD;
    }

    boolean hasEnded() {
        return driver.hasEnded();
    }
}

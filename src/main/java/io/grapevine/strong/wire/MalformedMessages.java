package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import io.grapevine.node.ClusterMembers;
import io.grapevine.protocol.MemberRecord;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts the messages and requests that this node could not decode, and warns about them at most once a minute. Used under the node's lock. */
public final class MalformedMessages {

    private static final long WARNING_INTERVAL_NANOS = 60_000_000_000L;

    private final ClusterMembers members;
    private final AwakeClock clock;
    private final Consumer<String> warnings;
    private long count;
    private long warnedNanos;

    public MalformedMessages(ClusterMembers members, AwakeClock clock, Consumer<String> warnings) {
        this.members = members;
        this.clock = clock;
        this.warnings = warnings;
    }

    /** @param from null if the sender is unknown */
    public void add(@Nullable Origin from, int added, String problem) {
        if (count == 0 || clock.nanos() - warnedNanos >= WARNING_INTERVAL_NANOS) {
            warnedNanos = clock.nanos();
            MemberRecord sender = from == null ? null : members.get(from);
            warnings.accept("this node dropped a message about strong keys from " + (sender == null ? "an unknown node" : sender.name())
                    + " because it cannot decode it (" + problem + "); check that the nodes run compatible releases");
        }
        count += added;
    }

    public long count() {
        return count;
    }
}

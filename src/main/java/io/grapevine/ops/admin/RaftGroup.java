package io.grapevine.ops.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft group of the strong keys, as operations see it. The defaults are those of a node without that part. */
public interface RaftGroup {

    RaftGroup NONE = new RaftGroup() {};

    /**
     * A new generation of the Raft log, as an operator can force it.
     *
     * @param missing the voters that it gives up
     * @param text what may be lost if it is possible, and otherwise why it is not
     * @param isChoice whether it ends a conflict in favor of this node's history
     */
    record Generation(boolean isPossible, List<String> missing, String text, boolean isChoice) {}

    /** The names of the voters; null while the cluster has no Raft log. */
    default @Nullable List<String> voters() {
        return null;
    }

    /** Whether there is a Raft log, but no leader. */
    default boolean lacksLeader() {
        return false;
    }

    /** Describes a new generation without the missing voters, and begins it if that is confirmed and possible. */
    default Generation forceGeneration(boolean isConfirmed) {
        return new Generation(false, List.of(), "this cluster has no strong keys.", false);
    }

    /** Asks the leader to take a vote away. */
    default void retireVoter(String name) {}

    /** Blocks until the leader has confirmed that this node has all acknowledged writes. False if it does not. */
    default boolean awaitLatest() throws InterruptedException {
        return true;
    }

    /** Adds the problems of the group as a whole, for {@code grapevine doctor}. */
    default void examine(List<Finding> findings) {}
}

package io.grapevine.strong.group;

import io.grapevine.strong.wire.Group;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a node does about its group: the output of the {@link GroupRules}. */
public sealed interface Decision {

    /** The node leaves matters to Raft, or to the node that is about to found a group. */
    record Stay() implements Decision {}

    /** The node founds the first group, or the next generation, from its own state. */
    record Found() implements Decision {}

    /** The node gives up its group, if it has one, and follows this one. */
    record Join(Group group) implements Decision {}

    /** No leader can be elected, and no group founded, until these nodes return or an operator gives them up. */
    record AwaitNodes(List<String> names) implements Decision {

        @Override
        public String obstacle() {
            return "these voters are missing: " + String.join(", ", names)
                    + ". Ask them first, because they may still serve behind a partition, and start them if they are"
                    + " not running. Only if they are lost for good, run 'grapevine recover' to continue without them,"
                    + " which loses the writes that only they have";
        }
    }

    /** These nodes may have the most advanced state once they have loaded it. */
    record AwaitLoads(List<String> names) implements Decision {

        @Override
        public String obstacle() {
            return "these nodes are still loading their keys: " + String.join(", ", names);
        }
    }

    /** Acknowledged writes may have been only on the empty or damaged disks of these nodes. */
    record AwaitDisks(List<String> names) implements Decision {

        @Override
        public String obstacle() {
            return "these nodes have lost their logs: " + String.join(", ", names)
                    + ". Restart them with their disks. Only if those are lost for good, run"
                    + " 'grapevine recover' to continue with what is left,"
                    + " which loses the writes that only they had";
        }
    }

    /**
     * Each of these groups may have writes that the others lack, so an operator has to choose one.
     *
     * @param followsRecovery whether a recovery has split two of them. None serves then
     * @param mayServe whether this node's group keeps serving clients in the meantime
     */
    record AwaitChoice(List<GroupReport> rivals, boolean followsRecovery, boolean mayServe) implements Decision {

        @Override
        public String obstacle() {
            if (followsRecovery) {
                return "a recovery has left the strong keys with conflicting histories: " + describe(rival -> true)
                        + ". Run 'grapevine recover --confirm' on a node of the history to keep (in a pod, with"
                        + " kubectl exec), which sets the other writes aside in backups"
                        + (isLostByRestarts() ? ". Restart no node before that, as a history is only in memory" : "");
            }
            return "the strong keys have conflicting histories: " + rivals.stream()
                    .map(rival -> "one on " + rival.nodes().stream().sorted().collect(Collectors.joining(", "))).sorted().collect(Collectors.joining(", and "))
                    + ". Run 'grapevine voters choose NODE' to keep the history of that node, which sets the other writes aside";
        }

        /** Whether one of the histories is only in memory, so that a rolling restart would lose it. */
        public boolean isLostByRestarts() {
            return followsRecovery && rivals.stream().anyMatch(rival -> !rival.isOnDisk());
        }

        /** The nodes and the writes of some of the rivals, in words for people. */
        public String describe(Predicate<GroupReport> which) {
            return rivals.stream()
                    .filter(which)
                    .map(rival -> "one on " + rival.nodes().stream().sorted().collect(Collectors.joining(", ")) + " ("
                            + rival.branch().describe(branches()) + ")")
                    .sorted()
                    .collect(Collectors.joining(", and "));
        }

        /** About how many writes only this group has; 0 if it is none of the rivals. */
        public long ownWriteCount(@Nullable Group group) {
            return rivals.stream()
                    .filter(rival -> rival.group().equals(group))
                    .mapToLong(rival -> rival.branch().ownWriteCount(branches()))
                    .sum();
        }

        private List<Branch> branches() {
            return rivals.stream().map(GroupReport::branch).toList();
        }
    }

    /** What the node is waiting for, and which command ends the wait at what price; empty if nothing needs an operator's attention. */
    default String obstacle() {
        return "";
    }

    /** Whether the leader of this node's group may accept requests. */
    default boolean mayServe() {
        return true;
    }
}

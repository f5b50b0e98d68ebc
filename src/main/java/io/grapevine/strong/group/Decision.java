package io.grapevine.strong.group;

import io.grapevine.strong.wire.Group;
import java.util.List;
import java.util.stream.Collectors;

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
                    + ". Start them if they are not running. Only if they are lost for good, run"
                    + " 'grapevine recover' to continue without them,"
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
     * @param mayServe whether this node's group keeps serving clients in the meantime
     */
    record AwaitChoice(List<GroupReport> rivals, boolean mayServe) implements Decision {

        @Override
        public String obstacle() {
            return "the strong keys have conflicting histories: " + rivals.stream()
                    .map(rival -> "one on " + rival.nodes().stream().sorted().collect(Collectors.joining(", "))).sorted().collect(Collectors.joining(", and "))
                    + ". Run 'grapevine voters choose NODE' to keep the history of that node, which sets the other writes aside";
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

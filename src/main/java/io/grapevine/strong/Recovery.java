package io.grapevine.strong;

import java.util.List;

/**
 * What a forced new generation would be founded from, as one node sees it. It is the report of {@code grapevine voters recover}.
 *
 * @param refusal why no generation may be forced now; empty if one may
 * @param generation the number that the new generation gets
 * @param missing the voters and other nodes that the cluster is waiting for
 * @param copies the states of the nodes that answer, the most advanced first. That node founds the new generation
 * @param choice which of the conflicting histories it keeps and sets aside; empty if there is no conflict
 */
public record Recovery(String refusal, long generation, List<String> missing, List<Copy> copies, String choice) {

    /** How far a node has got in the log. */
    public record Copy(String node, long generation, int term, long index) {}

    public static Recovery refused(String reason) {
        return new Recovery(reason, 0, List.of(), List.of(), "");
    }

    public boolean isRefused() {
        return !refusal.isEmpty();
    }

    /** The name of the node with the most advanced state. Not for a refused recovery. */
    public String founder() {
        return copies.get(0).node();
    }

    /** What may be lost, in words for people. Not for a refused recovery. */
    public String risk() {
        if (!choice.isEmpty()) {
            return choice + " Clients no longer see those writes, even acknowledged ones, so an id may be issued twice,"
                    + " a finished job may return, and a held lock may be granted again.";
        }
        Copy best = copies.get(0);
        return (best.generation() == 0 ? "No node that answers has a copy of the strong keys, so they begin empty."
                : "Writes after index " + best.index() + " of generation " + best.generation() + " are lost if there are any, even answered ones.")
                + " An id may then be issued twice, a finished job may return, and a held lock may be granted again."
                + " If the missing nodes still run behind a partition, both sides answer until they meet."
                + " If clients have written to both by then, strong keys stop until you choose one side.";
    }
}

package io.grapevine.tools.trial;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An unmarked answer reflects every write that was acknowledged without the mark before its request began. No cut, pause
 * or lag is an excuse. The guarantee covers the nodes of one region, while all nodes say that their writes are
 * synchronous.
 */
final class UnmarkedIsCurrent extends Judge {

    /**
     * A write that was acknowledged without the mark.
     *
     * @param value empty for a removal
     */
    record Write(String key, String value, TestedNode node, long beganNanos) {}

    /** Since when a node has claimed synchronous writes, and when it last did. */
    private record Claim(String region, long sinceNanos, long lastNanos) {}

    private final Troubles troubles;
    private final Map<TestedNode, Claim> claims = new ConcurrentHashMap<>();

    UnmarkedIsCurrent(Troubles troubles) {
        super("an answer without the stale mark is current");
        this.troubles = troubles;
    }

    /** Releases without the guarantee lack the field {@code syncWrites}. */
    void onView(TestedNode node, @Nullable Object view, long nowNanos) {
        Object self = Json.field(view, "self");
        if (Json.text(self, "syncWrites").equals("true")) {
            Claim old = claims.get(node);
            claims.put(node, new Claim(Json.text(self, "region"), old == null ? nowNanos : old.sinceNanos, nowNanos));
        } else {
            claims.remove(node);
        }
    }

    /**
     * Judges an unmarked read that began after the last write to its key was acknowledged.
     *
     * @param found empty for a missing key
     */
    void onRead(Write write, TestedNode reader, String found, List<TestedNode> nodes, long endedNanos) {
        if (!isCovered(write, reader, nodes)) {
            return;
        }
        checked();
        if (found.equals(write.value)) {
            return;
        }
        troubles.askLater(() -> {
            boolean isExcused = found.isEmpty() && troubles.wasFull(write.beganNanos, endedNanos)
                    || troubles.canLoseIfStrong(write.key, write.beganNanos, endedNanos)
                    || mayBeLost(write, reader, nodes, endedNanos);
            if (!isExcused && isCovered(write, reader, nodes)) {
                fault(write.key + ": " + reader + " answered " + Reply.shown(found) + " without the mark, but "
                        + write.node + " had acknowledged " + Reply.shown(write.value) + ", which was sent "
                        + (endedNanos - write.beganNanos) / 1_000_000 + " ms before");
            }
        });
    }

    private boolean isCovered(Write write, TestedNode reader, List<TestedNode> nodes) {
        Claim ofWriter = claims.get(write.node);
        Claim ofReader = claims.get(reader);
        return ofWriter != null
                && ofReader != null
                && ofWriter.region.equals(ofReader.region)
                && nodes.stream()
                        .map(claims::get)
                        .allMatch(claim -> claim != null && claim.sinceNanos - write.beganNanos <= 0);
    }

    /**
     * Whether all reachable nodes that had the write may have lost their memory. A restart of the reader alone is no
     * excuse, because the writer still has it.
     */
    private boolean mayBeLost(Write write, TestedNode reader, List<TestedNode> nodes, long toNanos) {
        String writer = write.node.name();
        return nodes.stream()
                .filter(node -> hasEnded(node, write.beganNanos, toNanos))
                .anyMatch(node -> troubles.between(
                        writer, node.equals(reader) ? writer : reader.name(), write.beganNanos, toNanos));
    }

    /** Whether a node was silent in this time, and has either restarted or not answered since. */
    private boolean hasEnded(TestedNode node, long fromNanos, long toNanos) {
        Claim claim = claims.get(node);
        return troubles.between(node.name(), node.name(), fromNanos, toNanos)
                && (troubles.hasRestartedSince(node, fromNanos) || claim == null || claim.lastNanos - toNanos < 0);
    }
}

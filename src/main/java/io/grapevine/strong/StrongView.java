package io.grapevine.strong;

import io.grapevine.protocol.MemberRecord;
import io.grapevine.store.block.KeyPrefixes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows of the group that holds the strong keys.
 *
 * @param generation 0 if there is no group
 * @param leader null if none is known
 * @param term that of the leader; 0 if none is known
 * @param voters their names
 * @param appliedIndex up to which this node has applied the log
 * @param texts the prefixes that are in force with their exceptions, in the syntax of {@link KeyPrefixes}
 * @param malformedCount how many messages and requests this node could not decode
 * @param hearsMajority whether this node is in touch with a majority of the voters
 */
public record StrongView(long generation, @Nullable MemberRecord leader, boolean isLeader, int term, List<String> voters, long appliedIndex, List<String> texts,
        long malformedCount, boolean hearsMajority) {

    /** The prefixes that are in force. */
    public List<String> prefixes() {
        return texts.stream().map(KeyPrefixes::withoutExceptions).distinct().toList();
    }

    /** The prefixes within those whose keys are merged. */
    public List<String> exceptions() {
        return texts.stream().flatMap(text -> KeyPrefixes.exceptionsOf(text).stream()).distinct().toList();
    }
}

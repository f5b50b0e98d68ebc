package io.grapevine.caspaxos;

import io.grapevine.base.KeyedHash;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells others of its voters: whether it has any, and a tag of their names. Nodes that name different voters could decide
 * twice on the same key, so they do not exchange messages about atomic keys.
 */
public final class VoterTag {

    private static final long BITS = MemberTraits.ATOMIC_KEYS | MemberTraits.VOTERS_TAG;

    private final long capabilities;

    /**
     * @param hash assigns keys to registers. The tag depends on it, because it has to be the same on all nodes too.
     * @param voters sorted; none if the node has no atomic keys
     */
    public VoterTag(KeyedHash hash, List<String> voters) {
        byte[] names = String.join(" ", voters).getBytes(StandardCharsets.UTF_8);
        capabilities = voters.isEmpty() ? 0 : MemberTraits.ATOMIC_KEYS | hash.hash(names, 0, names.length) & MemberTraits.VOTERS_TAG;
    }

    /** This node's {@link MemberTraits#capabilities}. */
    public long capabilities() {
        return capabilities;
    }

    /** Whether a member has the same voters. */
    boolean isSame(MemberRecord member) {
        return (of(member) & BITS) == capabilities;
    }

    /** Whether a member has voters, and they are not the same. */
    boolean differs(MemberRecord member) {
        return (of(member) & MemberTraits.ATOMIC_KEYS) != 0 && !isSame(member);
    }

    private static long of(MemberRecord member) {
        @Nullable MemberTraits traits = member.traits();
        return traits == null ? 0 : traits.capabilities();
    }
}

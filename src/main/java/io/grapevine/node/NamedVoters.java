package io.grapevine.node;

import io.grapevine.base.KeyedHash;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Announces a hash of the voters that this node's config names, and warns about members that name other voters. */
final class NamedVoters {

    private static final long BITS = MemberTraits.ATOMIC_KEYS | MemberTraits.VOTERS_TAG;
    private static final int MAX_REPORTED = 1_024;

    private final long capabilities;
    /** The names of the members that differ and have been reported. */
    private final Set<String> reported = new TreeSet<>();

    NamedVoters(NodeSettings settings) {
        byte[] names = String.join(" ", settings.voters()).getBytes(StandardCharsets.UTF_8);
        long hash = KeyedHash.derive(settings.keyring().salt(), "atomic").hash(names, 0, names.length);
        capabilities = settings.voters().isEmpty() ? 0 : MemberTraits.ATOMIC_KEYS | hash & MemberTraits.VOTERS_TAG;
    }

    /** The bits for this node's {@link MemberTraits#capabilities}; 0 if it names no voters. */
    long capabilities() {
        return capabilities;
    }

    /** Returns a warning the first time that a member is found to name other voters, and null otherwise. */
    @Nullable NodeEvent check(MemberRecord member) {
        MemberTraits traits = member.traits();
        if (capabilities == 0 || traits == null) {
            return null;
        }
        if (!member.can(MemberTraits.ATOMIC_KEYS) || (traits.capabilities() & BITS) == capabilities) {
            reported.remove(member.name());
            return null;
        }
        return reported.size() >= MAX_REPORTED || !reported.add(member.name()) ? null : new NodeEvent(NodeEvent.Level.WARN, "voters-differ",
                "strong.voters, or gossip.salt, differs from that of " + member.name() + " (" + member.gossip()
                        + "); allowed: the same on every node, except while a change is rolled out");
    }
}

package io.grapevine.protocol;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import org.jspecify.annotations.Nullable;

/**
 * What members tell each other about one member.
 *
 * @param name 1 to 128 of the characters {@code A-Z a-z 0-9 . _ -}, starting with a letter or digit
 * @param startMillis when the process started, by its own wall clock, at least 0. If two origins have the same name,
 *     the later one wins.
 * @param gossip the address of the gossip port
 * @param http the address of the HTTP port as {@code host:port}, at most 300 characters; empty if unknown
 * @param incarnation counts the member's own updates of its record, from 1
 * @param ready whether the member reports that it is ready
 * @param accuser the member whose own probe of a suspect failed, to tell independent suspicions from repeated ones
 *     (Lifeguard §IV-B); null if unknown, and in all other states
 * @param traits what the member says of itself; null if unknown, because its record came in plain text
 */
public record MemberRecord(
        String name,
        Origin origin,
        long startMillis,
        Address gossip,
        String http,
        long incarnation,
        boolean ready,
        MemberState state,
        @Nullable Origin accuser,
        @Nullable MemberTraits traits) {

    public static final int MAX_NAME_BYTES = 128;
    public static final int MAX_HTTP_BYTES = 300;

    public MemberRecord {
        if (!MemberSyntax.isName(name)) {
            throw new IllegalArgumentException("not a valid member name: '" + name + "'");
        }
        if (!MemberSyntax.isHttp(http)) {
            throw new IllegalArgumentException("'" + http + "' is not host:port");
        }
        if (startMillis < 0) {
            throw new IllegalArgumentException("a start time is at least 0, not " + startMillis);
        }
        if (incarnation < 1) {
            throw new IllegalArgumentException("an incarnation is at least 1, not " + incarnation);
        }
        if (accuser != null && state != MemberState.SUSPECT) {
            throw new IllegalArgumentException("only a suspect has an accuser, not a member that is " + state);
        }
    }

    /** The region that the member has told; null if it has none, or if its traits are unknown. */
    public @Nullable String region() {
        return traits == null ? null : traits.region();
    }

    /** Whether the member has said that it can do this: one of the capabilities of {@link MemberTraits}. */
    public boolean can(long capability) {
        return traits != null && (traits.capabilities() & capability) != 0;
    }

    /** The member's {@link ProtocolLevel}; 0 while its traits are unknown. */
    public int level() {
        return traits == null ? 0 : ProtocolLevel.of(traits.capabilities());
    }

    /**
     * Whether the member has stopped gracefully. One that has disconnected is in the state {@code LEFT} too, but still
     * accepts writes, like the other side of a partition.
     */
    public boolean hasStopped() {
        return state == MemberState.LEFT && !can(MemberTraits.DISCONNECTED);
    }

    /** Whether both members have told their regions, and these are different. */
    public boolean isFarFrom(MemberRecord other) {
        String here = region();
        String there = other.region();
        return here != null && there != null && !here.equals(there);
    }

    /** The same record with these traits. */
    public MemberRecord withTraits(@Nullable MemberTraits traits) {
        return new MemberRecord(name, origin, startMillis, gossip, http, incarnation, ready, state, accuser, traits);
    }
}

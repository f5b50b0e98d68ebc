package io.grapevine.types;

import io.grapevine.base.ChunkedBytes;
import java.util.Arrays;

/**
 * A member of a sorted set with its score. Ordered by score, and then by the bytes of the member.
 *
 * <p>The member is shared, not copied, and must not be changed.
 */
public final class ScoredMember implements Packable<ScoredMember> {

    /** A {@linkplain ChunkedBytes stored} byte string. */
    private final Object member;
    private final double score;

    public ScoredMember(byte[] member, double score) {
        this(score, ChunkedBytes.store(member));
    }

    /** Shares the name of a field. */
    ScoredMember(Field field, double score) {
        this(score, field.storedName());
    }

    private ScoredMember(double score, Object member) {
        this.member = member;
        // There is one zero, not two.
        this.score = score + 0.0;
    }

    public byte[] member() {
        return ChunkedBytes.array(member);
    }

    public double score() {
        return score;
    }

    @Override
    public int compareTo(ScoredMember other) {
        int byScore = Double.compare(score, other.score);
        return byScore != 0 ? byScore : ChunkedBytes.compare(member, other.member);
    }

    @Override
    public byte[] name() {
        return ChunkedBytes.array(member);
    }

    @Override
    public boolean hasLongName() {
        return ChunkedBytes.length(member) > Leaf.MAX_PACKED_NAME_BYTES;
    }

    @Override
    public ScoredMember guide() {
        return this;
    }

    @Override
    public int sameBeginning(ScoredMember other) {
        return 0;
    }

    @Override
    public long head(int from) {
        long bits = Double.doubleToLongBits(score);
        return bits >= 0 ? bits : bits ^ Long.MAX_VALUE;
    }

    @Override
    public Packing<ScoredMember> packing() {
        return ScorePacking.INSTANCE;
    }

    @Override
    public int packedBytes() {
        return Double.BYTES + 2 + ChunkedBytes.length(member);
    }

    @Override
    public boolean isSame(ScoredMember other) {
        return compareTo(other) == 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ScoredMember scored && compareTo(scored) == 0;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(member());
    }
}

package io.grapevine.crdt;

/**
 * One replica learning from another by an exchange, step by step, like {@code replication.repair.DigestExchange}: first the
 * origins that differ, each read at one moment, then the entries, then the entries that became live meanwhile, and last
 * the dead dots. The progress is encoded in a long: {@link #NONE}, or the two replicas and sets of dots.
 */
final class SmallScopeComparison {

    static final long NONE = 0;

    private static final int REPLICAS = SmallScopeReplica.COUNT;
    private static final int DOTS = SmallScopeReplica.DOTS;
    private static final int DIFFERING = 4;
    private static final int WANTED = DIFFERING + REPLICAS;
    private static final int DEAD_THERE = WANTED + DOTS;
    private static final int BORN = DEAD_THERE + DOTS;

    private final SmallScopeReplicas replicas;
    /** The states of the two replicas after a whole exchange, by their states before it. */
    private final SmallScopeIndex learnerAfter = new SmallScopeIndex();
    private final SmallScopeIndex peerAfter = new SmallScopeIndex();

    SmallScopeComparison(SmallScopeReplicas replicas) {
        this.replicas = replicas;
    }

    static int to(long comparison) {
        return (int) (comparison & 3) - 1;
    }

    static int from(long comparison) {
        return (int) (comparison >>> 2 & 3);
    }

    /** Whether the replica takes no part in the exchange. */
    static boolean isBystander(long comparison, int replica) {
        return comparison != NONE && replica != to(comparison) && replica != from(comparison);
    }

    /** Adds dots that became live on the replica that is learned from. */
    static long born(long comparison, int bits) {
        return comparison | (long) bits << BORN;
    }

    private static int part(long comparison, int at, int length) {
        return (int) (comparison >>> at) & (1 << length) - 1;
    }

    /** Starts an exchange; {@link #NONE} if the replicas are equal. */
    long begin(int[] locals, int to, int from) {
        SmallScopeReplica mine = replicas.get(locals[to]);
        SmallScopeReplica theirs = replicas.get(locals[from]);
        if (mine.digest() == theirs.digest()) {
            return NONE;
        }
        long comparison = to + 1L | from << 2;
        for (int origin = 0; origin < REPLICAS; origin++) {
            boolean isEqual = mine.digestsOf().get(origin).equals(theirs.digestsOf().get(origin));
            comparison |= isEqual ? 0 : 1L << DIFFERING + origin;
        }
        locals[to] = replicas.observe(locals[to], theirs.clock());
        return comparison;
    }

    /** Performs one step and updates {@code locals}; {@link #NONE} after the last step. */
    long step(int[] locals, long comparison) {
        int to = to(comparison);
        SmallScopeReplica theirs = replicas.get(locals[from(comparison)]);
        locals[to] = replicas.observe(locals[to], theirs.clock());
        SmallScopeReplica mine = replicas.get(locals[to]);
        int differing = part(comparison, DIFFERING, REPLICAS);
        int wanted = part(comparison, WANTED, DOTS);
        int deadThere = part(comparison, DEAD_THERE, DOTS);
        int born = part(comparison, BORN, DOTS);
        SmallScopeReplica.Dots there = theirs.dots();
        if (differing != 0) {
            int of = SmallScopeReplica.bitsOf(Integer.numberOfTrailingZeros(differing));
            return of(comparison, differing & differing - 1, wanted | lacking(mine, theirs) & of,
                    deadThere | there.dead() & of & ~mine.dots().dead(), born);
        }
        if (wanted != 0) {
            int dot = Integer.lowestOneBit(wanted);
            take(locals, comparison, dot & there.live());
            return of(comparison, 0, wanted & ~dot, deadThere | there.dead() & dot, born);
        }
        take(locals, comparison, born & there.live());
        locals[to] = replicas.mergeDead(locals[to], deadThere);
        return NONE;
    }

    /** The entries of the other replica that are unknown here, or have a later touch there. */
    private static int lacking(SmallScopeReplica mine, SmallScopeReplica theirs) {
        int lacking = theirs.dots().live() & ~mine.dots().seen();
        for (int rest = theirs.dots().live() & mine.dots().live(); rest != 0; rest &= rest - 1) {
            int dot = Integer.lowestOneBit(rest);
            lacking |= theirs.version(dot).touch() > mine.version(dot).touch() ? dot : 0;
        }
        return lacking;
    }

    /** Fetches entries. Of an expired one whose dot has lapsed here, the other replica is told that. */
    private void take(int[] locals, long comparison, int dots) {
        int to = to(comparison);
        int from = from(comparison);
        for (int rest = dots; rest != 0; rest &= rest - 1) {
            int dot = Integer.lowestOneBit(rest);
            SmallScopeReplica theirs = replicas.get(locals[from]);
            locals[to] = replicas.take(locals[to], theirs.version(dot));
            if ((replicas.get(locals[to]).dots().lapsed() & theirs.dots().hidden() & dot) != 0) {
                locals[from] = replicas.onLapsedAtPeer(locals[from], dot);
            }
        }
    }

    /** Runs a whole exchange, and updates {@code locals}. */
    void exchange(int[] locals, int to, int from) {
        long pair = (long) locals[to] << 32 | locals[from];
        if (learnerAfter.get(pair) < 0) {
            for (long comparison = begin(locals, to, from); comparison != NONE;) {
                comparison = step(locals, comparison);
            }
            learnerAfter.put(pair, locals[to]);
            peerAfter.put(pair, locals[from]);
        }
        locals[to] = learnerAfter.get(pair);
        locals[from] = peerAfter.get(pair);
    }

    /** Runs exchanges of each replica with each other, three times over. */
    void exchangeAll(int[] locals) {
        for (int i = 0; i < 3 * REPLICAS * REPLICAS; i++) {
            int to = i / REPLICAS % REPLICAS;
            if (to != i % REPLICAS) {
                exchange(locals, to, i % REPLICAS);
            }
        }
    }

    /**
     * Runs a round like {@code replication.expiry.ExpiryRounds}. It holds back just what the absent replica really has, where
     * a node has to hold back all that it may have.
     *
     * @param absent {@code to} if all replicas are present
     */
    void round(int[] locals, int to, int absent) {
        SmallScopeReplica.Dots before = replicas.get(locals[to]).dots();
        int heldByAbsent = absent == to ? 0 : replicas.get(locals[absent]).dots().live();
        int postponed = before.lapsed() & heldByAbsent;
        for (int from = 0; from < REPLICAS; from++) {
            if (from != to && from != absent) {
                postponed |= before.retained() & ~replicas.get(locals[from]).dots().seen();
                exchange(locals, to, from);
                // The exchange pushes to the peer what that lacks.
                locals[from] = replicas.observe(locals[from], replicas.get(locals[to]).clock());
                take(locals, from + 1L | to << 2,
                        replicas.get(locals[to]).dots().retained() & ~replicas.get(locals[from]).dots().seen());
            }
        }
        // What has lapsed during the round waits for the next one.
        postponed |= replicas.get(locals[to]).dots().lapsed() & ~before.lapsed();
        locals[to] = replicas.endRound(locals[to], postponed, heldByAbsent != 0);
    }

    private static long of(long comparison, int differing, int wanted, int deadThere, int born) {
        return comparison & 15 | (long) differing << DIFFERING | (long) wanted << WANTED | (long) deadThere << DEAD_THERE
                | (long) born << BORN;
    }
}

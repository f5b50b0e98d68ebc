package io.grapevine.crdt;

import static java.util.Objects.requireNonNull;

import io.grapevine.crdt.SmallScope.Kind;
import io.grapevine.crdt.SmallScopeOperation.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The laws that all replicas of a {@link SmallScope} together must keep in each state, and the model for their final
 * state. {@link SmallScopeReplicaLaw} has the laws for a single replica.
 */
final class SmallScopeLaw {

    private final SmallScopeReplicas replicas;
    private final SmallScopeReplica[] all = new SmallScopeReplica[SmallScopeReplica.COUNT];
    private final List<SmallScopeOperation> operations = new ArrayList<>();
    private final List<Version> puts = new ArrayList<>();
    private int removed;
    /** The dots that have expired on some replica, though they may have been renewed since. */
    private int expired;
    private int confirmed;

    SmallScopeLaw(SmallScopeReplicas replicas) {
        this.replicas = replicas;
    }

    private void look(int[] state) {
        operations.clear();
        puts.clear();
        removed = 0;
        expired = 0;
        confirmed = 0;
        for (int i = 0; i < all.length; i++) {
            all[i] = replicas.get(state[i]);
            confirmed |= all[i].dots().confirmed();
            for (Dot dot : all[i].expiredTouches().keySet()) {
                expired |= SmallScopeReplica.bit(dot);
            }
            for (int id : all[i].operations()) {
                SmallScopeOperation operation = replicas.operation(id);
                operations.add(operation);
                removed |= operation.kind() == Kind.REMOVE ? SmallScopeReplica.bits(operation.kills()) : 0;
                if (operation.kind().isPut()) {
                    puts.add(requireNonNull(operation.version()));
                }
            }
        }
    }

    // ---- each step

    /** The law that a step of {@code actor} has broken; null if there is none. */
    @Nullable String broken(int[] before, int[] after, int actor) {
        look(after);
        SmallScopeReplica was = replicas.get(before[actor]);
        SmallScopeReplica is = all[actor];
        for (SmallScopeReplica replica : all) {
            for (Version put : puts) {
                if ((replica.dots().dead() & put.bit()) != 0 && !isRightlyDead(replica, put)) {
                    return "died without a cause: " + put.dot() + " at r" + replica.index();
                }
            }
            int ended = is.dots().confirmed() & ~was.dots().confirmed() & replica.dots().unexpired();
            if (ended != 0) {
                return "a round has ended " + SmallScopeReplica.dot(ended) + ", which r" + replica.index() + " shows";
            }
        }
        for (int key = 0; key < was.shown().size(); key++) {
            if (is.shown().get(key) == 0 && was.shown().get(key) != 0 && isKept(key)) {
                return "is briefly missing: k" + key + " at r" + actor;
            }
        }
        return null;
    }

    /**
     * The law that a client's put or remove has broken: it ends all that its replica had of the key, expired or not.
     */
    @Nullable String brokenByWrite(int[] before, SmallScopeReplica after, int key) {
        look(before);
        SmallScopeReplica.Dots was = all[after.index()].dots();
        for (Version put : puts) {
            if (put.key() == key && ((was.live() | was.lapsed()) & put.bit() & ~after.dots().dead()) != 0) {
                return "a write leaves " + put.dot() + " at r" + after.index();
            }
        }
        return null;
    }

    /**
     * Whether the put may be dead here: it was removed, a round has confirmed its expiry, or a put of higher rank to
     * its key is known here, was removed or has expired.
     */
    private boolean isRightlyDead(SmallScopeReplica at, Version put) {
        if (((removed | confirmed) & put.bit()) != 0) {
            return true;
        }
        int excused = removed | expired | at.dots().seen();
        for (Version other : puts) {
            if (other.key() == put.key() && other.ranksAbove(put) && (excused & other.bit()) != 0) {
                return true;
            }
        }
        return false;
    }

    private boolean isKept(int key) {
        for (SmallScopeOperation operation : operations) {
            if (operation.key() == key && operation.kind() != Kind.PUT) {
                return false;
            }
        }
        return true;
    }

    // ---- after exchanges of all with all, during which no time passes

    /** Checks what the exchanges have made of a state. */
    @Nullable String brokenAfterRepair(int[] before, int[] end) {
        look(end);
        int expiredAtTheEnd = expired;
        look(before);
        String broken = brokenJoin(end, expiredAtTheEnd);
        for (int i = 0; i < all.length && broken == null; i++) {
            broken = brokenRenewal(all[i], end);
            broken = broken == null ? brokenShortening(replicas.get(end[i])) : broken;
        }
        return broken;
    }

    /**
     * Each dot has the latest state that it had on any replica, and a live dot is dead if its key has a live dot of
     * higher rank. If that higher dot has ended on another replica, the order of arrival decides about the lower ones.
     * This law says nothing about those, nor about the expired dots that are not dead.
     */
    private @Nullable String brokenJoin(int[] end, int expiredAtTheEnd) {
        int seen = 0;
        int live = 0;
        int dead = 0;
        for (SmallScopeReplica replica : all) {
            seen |= replica.dots().seen();
            live |= replica.dots().live();
            dead |= replica.dots().dead();
        }
        int unsaid = expiredAtTheEnd & ~dead;
        int outranked = 0;
        for (Version low : puts) {
            Version top = low;
            for (Version other : puts) {
                top = (live & other.bit()) != 0 && other.key() == low.key() && other.ranksAbove(top) ? other : top;
            }
            if ((live & low.bit()) != 0 && !top.equals(low)) {
                boolean hasTopEnded = ((dead | expiredAtTheEnd) & top.bit()) != 0;
                unsaid |= hasTopEnded ? low.bit() & ~dead : 0;
                outranked |= hasTopEnded ? 0 : low.bit();
            }
        }
        int shouldLive = live & ~dead & ~outranked & ~unsaid;
        for (int state : end) {
            SmallScopeReplica replica = replicas.get(state);
            // While one replica still shows an entry, its dot may go back and forth between hidden and lapsed on
            // others.
            if ((expiredAtTheEnd & ~dead) == 0 && replica.digest() != replicas.get(end[0]).digest()) {
                return "not equal at the end: r" + replica.index() + " and r0";
            }
            if ((replica.dots().seen() & ~unsaid) != (seen & ~unsaid)
                    || (replica.dots().live() & ~unsaid) != shouldLive) {
                return "differs from the model at the end: r" + replica.index() + " has live dots "
                        + Integer.toBinaryString(replica.dots().live()) + ", expected "
                        + Integer.toBinaryString(shouldLive);
            }
        }
        return null;
    }

    /**
     * If a replica shows an entry whose touch is the latest of its key and has not run out anywhere, all replicas show
     * the key afterwards, unless a client has removed it or has put a value with a TTL of its own. A
     * {@linkplain SmallScopeOperation#isLate late} touch may be lost.
     */
    private @Nullable String brokenRenewal(SmallScopeReplica holder, int[] end) {
        for (Version renewed : holder.held()) {
            if (renewed.leftNanos() > 0 && (confirmed & renewed.bit()) == 0 && isLatestRenewal(renewed)) {
                for (int state : end) {
                    SmallScopeReplica replica = replicas.get(state);
                    int shown = replica.shown().get(renewed.key());
                    if (shown == 0 || replica.version(shown).leftNanos() != renewed.leftNanos()) {
                        return "the renewal of " + renewed.dot() + " is lost at r" + replica.index();
                    }
                }
            }
        }
        return null;
    }

    private boolean isLatestRenewal(Version renewed) {
        boolean isTouched = false;
        for (SmallScopeOperation operation : operations) {
            if (operation.key() != renewed.key()) {
                continue;
            }
            Version version = operation.version();
            if (version == null || version.touch() > renewed.touch()
                    || operation.kind().isPut() && version.ranksAbove(renewed)
                            && !continues(operation, renewed.dot())) {
                return false;
            }
            isTouched |= !operation.kind().isPut() && version.touch() == renewed.touch() && !operation.isLate();
        }
        for (SmallScopeReplica replica : all) {
            for (long touch : replica.expiredTouches().values()) {
                isTouched &= touch < renewed.touch();
            }
        }
        return isTouched;
    }

    /** Whether a put has kept the TTL of a dot, directly or through other such puts. */
    private boolean continues(SmallScopeOperation put, Dot dot) {
        return put.kind() == Kind.PUT_KEEPING_TTL && (put.kills().contains(dot) || operations.stream().anyMatch(
                other -> other.kind().isPut() && put.kills().contains(other.dot()) && continues(other, dot)));
    }

    /** A replica that has missed a touch does not go on showing an entry that has expired with that touch. */
    private @Nullable String brokenShortening(SmallScopeReplica end) {
        for (Version version : end.held()) {
            for (SmallScopeReplica other : all) {
                if (version.leftNanos() > 0 && version.touch() < other.expiredTouch(version.dot())) {
                    return version.dot() + " has expired at r" + other.index() + " after a touch that r" + end.index()
                            + " never gets";
                }
            }
        }
        return null;
    }

    // ---- after all TTLs have run out, and some rounds

    @Nullable String brokenAtRest(int[] end) {
        look(end);
        for (SmallScopeReplica replica : all) {
            if ((replica.dots().hidden() | replica.dots().lapsed()) != 0) {
                return "an expired dot never dies at r" + replica.index();
            }
            if (replica.digest() != all[0].digest() || !replica.held().equals(all[0].held())) {
                return "not equal at the end: r" + replica.index() + " and r0";
            }
        }
        return null;
    }
}

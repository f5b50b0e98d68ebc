package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.OpenAddressingIndex;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All other members that this node knows. Live ones (alive and suspect) are indexed by origin, name and address. Gone
 * ones (dead and left) are kept in the order in which they went.
 *
 * <p>With n nodes there are n² rows in the cluster, so a row is small: about 70 bytes and a record. Equal records can
 * be shared ({@link RecordInterner}).
 */
final class MemberTable {

    /** The most live members. Further ones are not admitted. */
    static final int MAX_LIVE = 16_384;
    /** The most gone members. Above that, the one that went first is forgotten. */
    static final int MAX_GONE = 4_096;

    private final OpenAddressingIndex<Origin, MemberRow> byOrigin = new OpenAddressingIndex<>(MemberRow::origin);
    private final OpenAddressingIndex<String, MemberRow> liveByName = new OpenAddressingIndex<>(MemberRow::name);
    private final OpenAddressingIndex<Address, MemberRow> liveByAddress = new OpenAddressingIndex<>(MemberRow::address);
    private final List<MemberRow> live = new ArrayList<>();
    private final List<MemberRow> gone = new ArrayList<>();
    private int hash;

    @Nullable MemberRow get(Origin origin) {
        return byOrigin.get(origin);
    }

    @Nullable MemberRow liveByName(String name) {
        return liveByName.get(name);
    }

    /** The live member at an address. If several claim the address, the last one that did. */
    @Nullable MemberRow liveByAddress(Address address) {
        return liveByAddress.get(address);
    }

    /** In no particular order. */
    List<MemberRow> live() {
        return live;
    }

    /** The dead and left members, the one that went first at the start. */
    List<MemberRow> gone() {
        return gone;
    }

    /** The dead or left run with this name that went last, or null. */
    @Nullable MemberRow lastGone(String name) {
        for (int index = gone.size() - 1; index >= 0; index--) {
            if (gone.get(index).name().equals(name)) {
                return gone.get(index);
            }
        }
        return null;
    }

    boolean isFull() {
        return live.size() >= MAX_LIVE;
    }

    /** The sum of {@link #hashOf} over the live members, so their order does not matter. */
    int hash() {
        return hash;
    }

    /**
     * What a live member adds to the hash: origin and incarnation. The state is left out, as a suspicion ends within
     * seconds. Gone members are left out, as each node forgets them at its own time.
     */
    static int hashOf(MemberRecord record) {
        Origin origin = record.origin();
        long mixed = (origin.high() ^ Long.rotateLeft(origin.low(), 23)) * 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ mixed >>> 29 ^ record.incarnation()) * 0xbf58476d1ce4e5b9L;
        return (int) (mixed >>> 32);
    }

    MemberRow add(long nowNanos, MemberRecord record) {
        MemberRow member = new MemberRow(nowNanos, record);
        byOrigin.put(member);
        enter(member);
        return member;
    }

    /** Replaces a member's record by a newer one. */
    void set(long nowNanos, MemberRow member, MemberRecord record) {
        boolean sameKeys = member.name().equals(record.name()) && member.address().equals(record.gossip());
        if (sameKeys && member.isLive() && record.state().isLiving()) {
            hash += hashOf(record) - hashOf(member.record());
            member.set(nowNanos, record);
            return;
        }
        exit(member);
        member.set(nowNanos, record);
        enter(member);
    }

    /** Removes a dead or left member. */
    void forget(MemberRow member) {
        exit(member);
        byOrigin.remove(member.origin());
    }

    /** Up to {@code count} different live members, drawn at random. */
    List<MemberRow> chooseLive(RandomGenerator random, int count, Predicate<MemberRow> which) {
        List<MemberRow> chosen = new ArrayList<>(Math.min(count, live.size()));
        if (live.size() <= 4 * count) {
            List<MemberRow> rest = new ArrayList<>(live);
            for (int left = rest.size(); left > 0 && chosen.size() < count; left--) {
                int at = random.nextInt(left);
                MemberRow member = rest.get(at);
                rest.set(at, rest.get(left - 1));
                if (which.test(member)) {
                    chosen.add(member);
                }
            }
            return chosen;
        }
        for (int tries = 8 * count; tries > 0 && chosen.size() < count; tries--) {
            MemberRow member = live.get(random.nextInt(live.size()));
            if (which.test(member) && !chosen.contains(member)) {
                chosen.add(member);
            }
        }
        return chosen;
    }

    private void enter(MemberRow member) {
        if (member.isLive()) {
            member.place = live.size();
            live.add(member);
            liveByName.put(member);
            liveByAddress.put(member);
            hash += hashOf(member.record());
        } else {
            gone.add(member);
        }
    }

    private void exit(MemberRow member) {
        if (member.isLive()) {
            MemberRow last = live.remove(live.size() - 1);
            if (last != member) {
                live.set(member.place, last);
                last.place = member.place;
            }
            liveByName.removeValue(member);
            liveByAddress.removeValue(member);
            hash -= hashOf(member.record());
        } else {
            gone.remove(member);
        }
    }
}

package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.protocol.MalformedDatagramException.Reason;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The seeds: addresses at which this node looks for members, for as long as it runs. Seeds where no live member is
 * known are contacted often at first, then every 10 to 30 s.
 */
final class Seeds {

    /** The most addresses that are used. One name may resolve to many. */
    static final int MAX_SEEDS = 1_024;
    /** The most seeds that are contacted at once. The others follow 20 ms later. */
    static final int MAX_AT_ONCE = 64;

    static final long FIRST_DELAY_NANOS = 200_000_000L;
    static final long LAST_DELAY_NANOS = 1_000_000_000L;
    /** How long a seed is contacted often. */
    static final long HURRY_NANOS = 10_000_000_000L;
    static final long SLOW_LEAST_NANOS = 10_000_000_000L;
    static final long SLOW_MOST_NANOS = 30_000_000_000L;
    private static final long NEXT_BATCH_NANOS = 20_000_000L;
    /** A seed counts as unreadable for this long after its last such datagram. It is contacted at least six times meanwhile. */
    static final long UNREADABLE_NANOS = 180_000_000_000L;
    /** How many pings are remembered, so that late answers are recognized. */
    private static final int MAX_ASKED = 4_096;
    private static final List<String> THIS_MACHINE = List.of("127.0.0.1", "::1");

    private final MembershipSettings settings;
    private final RandomGenerator random;
    private final MemberTable table;
    private final LocalMember self;
    private final MembershipOutput outbox;

    private final Map<Address, Seed> seeds = new LinkedHashMap<>();
    private final Map<Integer, Address> asked = new LinkedHashMap<>();
    private boolean known;
    private long nextNanos = Deadlines.NEVER;
    private long reportNanos;
    private List<Address> reported = List.of();
    private @Nullable Separation reportedSeparation;
    private boolean anyUnreadable;

    private static final class Seed {
        private boolean answered;
        private boolean isSelf;
        private long nextNanos;
        private long delayNanos;
        private long slowNanos;
        private @Nullable Reason unreadable;
        private long unreadableNanos;
        /** Whether the node there, which cannot read this one's datagrams, holds entries. */
        private boolean holdsEntries;

        Seed(long nowNanos) {
            hurry(nowNanos);
        }

        void hurry(long nowNanos) {
            nextNanos = nowNanos;
            delayNanos = FIRST_DELAY_NANOS;
            slowNanos = Deadlines.after(nowNanos, HURRY_NANOS);
        }
    }

    Seeds(long nowNanos, MembershipContext common) {
        this.settings = common.settings();
        this.random = common.random();
        this.table = common.table();
        this.self = common.self();
        this.outbox = common.outbox();
        this.reportNanos = Deadlines.after(nowNanos, settings.joinTimeoutNanos());
    }

    /** Replaces the addresses. New ones are contacted at once. */
    void onSeeds(long nowNanos, List<Address> addresses) {
        if (seeds.isEmpty()) {
            reportNanos = Deadlines.after(nowNanos, settings.joinTimeoutNanos());
        }
        known = true;
        Map<Address, Seed> before = new LinkedHashMap<>(seeds);
        seeds.clear();
        for (Address address : addresses) {
            if (seeds.size() == MAX_SEEDS) {
                break;
            }
            Seed seed = before.get(address);
            seeds.put(address, seed != null ? seed : new Seed(nowNanos));
        }
        schedule();
    }

    /** Contacts all seeds as often as at the start. */
    void restart(long nowNanos) {
        seeds.values().forEach(seed -> seed.hurry(nowNanos));
        reportNanos = Deadlines.after(nowNanos, settings.joinTimeoutNanos());
        reported = List.of();
        schedule();
    }

    /**
     * Handles an ack.
     *
     * @param bySelf whether this node itself answered, so that the seed is its own address
     * @return whether it answers a ping to a seed
     */
    boolean onAck(int sequence, boolean bySelf) {
        Address address = asked.remove(sequence);
        Seed seed = address == null ? null : seeds.get(address);
        if (seed != null) {
            seed.answered = true;
            seed.isSelf |= bySelf;
        }
        return address != null;
    }

    /** Notes that this node and the one at an address cannot talk to each other. */
    void onUnreadable(long nowNanos, Address from, Reason reason) {
        Seed seed = seeds.get(from);
        if (seed != null && !isSelf(from, seed)) {
            seed.unreadable = reason;
            seed.unreadableNanos = nowNanos;
            anyUnreadable = true;
        }
    }

    /** Notes that the node at an address cannot read this one's datagrams, and whether it holds entries. */
    void onRejected(long nowNanos, Address from, Reason reason, boolean holdsEntries) {
        onUnreadable(nowNanos, from, reason);
        Seed seed = seeds.get(from);
        if (seed != null) {
            seed.holdsEntries = holdsEntries;
        }
    }

    /** The node at an address has answered a message of this node. */
    void onReadable(Address from) {
        Seed seed = anyUnreadable ? seeds.get(from) : null;
        if (seed != null) {
            seed.unreadable = null;
            seed.holdsEntries = false;
        }
    }

    /** The seeds with nodes that this node cannot talk to, or null if there are none. */
    @Nullable Separation unreadable(long nowNanos) {
        if (!anyUnreadable) {
            return null;
        }
        List<Address> found = new ArrayList<>();
        Reason first = null;
        boolean holdEntries = false;
        for (Map.Entry<Address, Seed> entry : seeds.entrySet()) {
            Seed seed = entry.getValue();
            if (seed.unreadable != null && nowNanos - seed.unreadableNanos < UNREADABLE_NANOS) {
                found.add(entry.getKey());
                first = first == null ? seed.unreadable : first;
                // Whoever sends in the name of a member's address cannot hold this node up.
                holdEntries |= seed.holdsEntries && table.liveByAddress(entry.getKey()) == null;
            }
        }
        anyUnreadable = first != null;
        return first == null ? null : new Separation(found, first, holdEntries);
    }

    /** Whether the addresses of the seeds have been looked up, if only in vain. */
    boolean areKnown() {
        return known;
    }

    /** The seeds on other machines at which no live member is known, though one may run there: the network may be cut. */
    List<Address> missing(long nowNanos) {
        return withoutMember(nowNanos, false);
    }

    /**
     * The seeds at which no live member is known, except for the {@linkplain #unreadable unreadable} ones.
     *
     * @param onThisMachine whether to list those on this machine, or those on others
     */
    List<Address> withoutMember(long nowNanos, boolean onThisMachine) {
        List<Address> missing = new ArrayList<>();
        for (Map.Entry<Address, Seed> entry : seeds.entrySet()) {
            Address address = entry.getKey();
            Seed seed = entry.getValue();
            boolean unreadable = seed.unreadable != null && nowNanos - seed.unreadableNanos < UNREADABLE_NANOS;
            if (!isSelf(address, seed) && !unreadable && isHere(address) == onThisMachine && table.liveByAddress(address) == null) {
                missing.add(address);
            }
        }
        return missing;
    }

    /** The missing seeds that have never answered. */
    List<Address> unanswered(long nowNanos) {
        List<Address> unanswered = missing(nowNanos);
        unanswered.removeIf(address -> seeds.get(address) != null && seeds.get(address).answered);
        return unanswered;
    }

    private boolean isHere(Address address) {
        return THIS_MACHINE.contains(address.host()) || address.host().equals(self.record().gossip().host());
    }

    boolean areAnswered() {
        if (!known) {
            return false;
        }
        for (Map.Entry<Address, Seed> seed : seeds.entrySet()) {
            if (isSilent(seed.getKey(), seed.getValue())) {
                return false;
            }
        }
        return true;
    }

    boolean areOnlySelf() {
        if (!known) {
            return false;
        }
        for (Map.Entry<Address, Seed> seed : seeds.entrySet()) {
            if (!isSelf(seed.getKey(), seed.getValue())) {
                return false;
            }
        }
        return true;
    }

    /** Whether the seeds name at most one other node. */
    boolean nameOneOther() {
        int others = 0;
        for (Map.Entry<Address, Seed> seed : seeds.entrySet()) {
            others += isSelf(seed.getKey(), seed.getValue()) ? 0 : 1;
        }
        return others <= 1;
    }

    long nextNanos() {
        return Deadlines.earlier(nextNanos, seeds.isEmpty() ? Deadlines.NEVER : reportNanos);
    }

    void onWakeup(long nowNanos) {
        if (Deadlines.isDue(nowNanos, nextNanos)) {
            int left = MAX_AT_ONCE;
            for (Map.Entry<Address, Seed> entry : seeds.entrySet()) {
                Seed seed = entry.getValue();
                if (!Deadlines.isDue(nowNanos, seed.nextNanos)) {
                    continue;
                }
                if (isSelf(entry.getKey(), seed) || table.liveByAddress(entry.getKey()) != null) {
                    seed.nextNanos = Deadlines.after(nowNanos, slowDelay());
                } else if (left > 0) {
                    left--;
                    ask(nowNanos, entry.getKey(), seed);
                } else {
                    seed.nextNanos = Deadlines.after(nowNanos, NEXT_BATCH_NANOS);
                }
            }
            schedule();
        }
        if (!seeds.isEmpty() && Deadlines.isDue(nowNanos, reportNanos)) {
            reportNanos = Deadlines.after(nowNanos, SLOW_MOST_NANOS);
            List<Address> silent = silent();
            Separation separation = unreadable(nowNanos);
            if (separation != null) {
                silent.removeAll(separation.seeds());
                if (!separation.equals(reportedSeparation)) {
                    outbox.report(new MembershipEvent.SeedsDiffer(separation));
                }
            }
            reportedSeparation = separation;
            if (!silent.isEmpty() && !silent.equals(reported)) {
                outbox.report(new MembershipEvent.SeedsSilent(silent, table.live().isEmpty()));
            }
            reported = silent;
        }
    }

    private void ask(long nowNanos, Address address, Seed seed) {
        int sequence = outbox.nextSequence();
        asked.put(sequence, address);
        if (asked.size() > MAX_ASKED) {
            Iterator<Integer> oldest = asked.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        outbox.sendRecordAndPing(address, self.record(), sequence);
        if (Deadlines.isDue(nowNanos, seed.slowNanos)) {
            seed.nextNanos = Deadlines.after(nowNanos, slowDelay());
        } else {
            seed.nextNanos = Deadlines.after(nowNanos, seed.delayNanos);
            seed.delayNanos = Math.min(2 * seed.delayNanos, LAST_DELAY_NANOS);
        }
    }

    private List<Address> silent() {
        List<Address> silent = new ArrayList<>();
        for (Map.Entry<Address, Seed> seed : seeds.entrySet()) {
            if (isSilent(seed.getKey(), seed.getValue())) {
                silent.add(seed.getKey());
            }
        }
        return silent;
    }

    private boolean isSilent(Address address, Seed seed) {
        return !seed.answered && !isSelf(address, seed) && table.liveByAddress(address) == null;
    }

    private boolean isSelf(Address address, Seed seed) {
        return seed.isSelf || address.equals(self.record().gossip());
    }

    private long slowDelay() {
        return random.nextLong(SLOW_LEAST_NANOS, SLOW_MOST_NANOS);
    }

    private void schedule() {
        nextNanos = Deadlines.NEVER;
        for (Seed seed : seeds.values()) {
            nextNanos = Deadlines.earlier(nextNanos, seed.nextNanos);
        }
    }
}

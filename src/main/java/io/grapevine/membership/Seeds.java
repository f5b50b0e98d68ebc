package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.LruMap;
import io.grapevine.base.Origin;
import io.grapevine.base.ResolvedSeed;
import io.grapevine.base.ResolvedSeed.Source;
import io.grapevine.protocol.MalformedDatagramException.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The seeds: addresses at which this node looks for members, for as long as it runs. Seeds where no live member is
 * known are contacted often at first, then every 10 to 30 s. While no seed runs, they are contacted each second,
 * because a seed that restarts without its disk knows no member, and would start a second cluster.
 *
 * <p>A node may be behind several addresses: those of both IP versions, or the loopback address that a hosts file gives
 * the machine's own name. Whoever asks what is missing gets one address for each node.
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
    /** How long DNS may still return the address of a node that has ended. */
    static final long STALE_NAME_NANOS = 60_000_000_000L;
    private static final List<String> THIS_MACHINE = List.of("127.0.0.1", "::1");

    private final MembershipSettings settings;
    private final RandomGenerator random;
    private final MemberTable table;
    private final LocalMember self;
    private final MembershipOutput outbox;

    private final Map<Address, Seed> seeds = new LinkedHashMap<>();
    /** The seeds of each entry of the config. */
    private final List<List<Seed>> entries = new ArrayList<>();
    private final Map<Integer, Address> asked = new LruMap<>(MAX_ASKED);
    private boolean known;
    private long nextNanos = Deadlines.NEVER;
    private long reportNanos;
    private List<Address> reported = List.of();
    private @Nullable Separation reportedSeparation;
    private boolean anyUnreadable;

    private static final class Seed {
        private final Address address;
        private boolean isNamed;
        /** When a lookup last returned this address. */
        private long resolvedNanos;
        /** The address of the other IP version, if a name has exactly one of each. */
        private @Nullable Seed twin;
        /** The node that answered last. It may advertise another address. */
        private @Nullable Origin answeredBy;
        /** Whether a member had this address, and was forgotten. It may have joined without answering as a seed. */
        private boolean isForgotten;

        private boolean isSelf;
        private long nextNanos;
        private long delayNanos;
        private long slowNanos;
        private @Nullable Reason unreadable;
        private long unreadableNanos;
        /** Whether the node there, which cannot read this one's datagrams, holds entries. */
        private boolean holdsEntries;

        Seed(long nowNanos, Address address) {
            this.address = address;
            this.resolvedNanos = nowNanos;
            hurry(nowNanos);
        }

        boolean hasAnswered() {
            return answeredBy != null || twin != null && twin.answeredBy != null;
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
    void onSeeds(long nowNanos, List<ResolvedSeed> resolved) {
        if (seeds.isEmpty()) {
            reportNanos = Deadlines.after(nowNanos, settings.joinTimeoutNanos());
        }
        known = true;
        Map<Address, Seed> before = new LinkedHashMap<>(seeds);
        seeds.clear();
        entries.clear();
        for (ResolvedSeed entry : resolved) {
            List<Seed> ofEntry = new ArrayList<>();
            for (Address address : entry.addresses()) {
                Seed seed = seeds.get(address);
                if (seed == null && seeds.size() < MAX_SEEDS) {
                    seed = before.containsKey(address) ? before.get(address) : new Seed(nowNanos, address);
                    seed.isNamed = true;
                    seed.twin = null;
                    seeds.put(address, seed);
                }
                if (seed != null) {
                    seed.isNamed &= entry.source() != Source.CONFIG;
                    seed.resolvedNanos = entry.source() == Source.EARLIER_LOOKUP ? seed.resolvedNanos : nowNanos;
                    ofEntry.add(seed);
                }
            }
            if (ofEntry.size() == 2 && ofEntry.get(0).address.isIpv6() != ofEntry.get(1).address.isIpv6()) {
                ofEntry.get(0).twin = ofEntry.get(1);
                ofEntry.get(1).twin = ofEntry.get(0);
            }
            entries.add(ofEntry);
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

    void onMemberForgotten(Address address) {
        Seed seed = seeds.get(address);
        if (seed != null) {
            seed.isForgotten = true;
        }
    }

    /** Whether a ping to a seed with this sequence number is unanswered. */
    boolean awaits(int sequence) {
        return asked.containsKey(sequence);
    }

    /**
     * Handles an ack. If the sender is this node itself, the seed is its own address.
     *
     * @return whether it answers a ping to a seed
     */
    boolean onAck(int sequence, Origin sender) {
        Address address = asked.remove(sequence);
        Seed seed = address == null ? null : seeds.get(address);
        if (seed != null) {
            seed.answeredBy = sender;
            seed.isSelf |= sender.equals(self.origin());
        }
        return address != null;
    }

    /** An unknown node has answered at a member's address. If that is a seed, it is contacted at once. */
    void onNewcomer(long nowNanos, Address from) {
        for (Seed seed : seeds.values()) {
            if (leadsTo(seed, from)) {
                if (isTrusted(seed)) {
                    // The member that was there may still be marked alive.
                    ask(nowNanos, seed.address, seed);
                } else {
                    seed.nextNanos = nowNanos;
                }
                schedule();
            }
        }
    }

    /** Whether a seed is this address, or the member that has answered at the seed advertises it. */
    private boolean leadsTo(Seed seed, Address address) {
        MemberRow member = seed.answeredBy == null ? null : table.get(seed.answeredBy);
        return seed.address.equals(address) || member != null && member.address().equals(address);
    }

    /** Whether the seeds name no other node than this member. */
    boolean isOnlyOther(MemberRow member) {
        return nameOneOther() && seeds.values().stream().anyMatch(seed -> leadsTo(seed, member.address()));
    }

    /** Notes that this node and the one at an address cannot talk to each other. */
    void onUnreadable(long nowNanos, Address from, Reason reason) {
        Seed seed = seeds.get(from);
        if (seed != null && !isSelf(seed)) {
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
            boolean isCountedAsTwin = seed.twin != null && found.contains(seed.twin.address);
            if (isUnreadable(nowNanos, seed) && !isCountedAsTwin) {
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
        for (Seed seed : vacant()) {
            if (!isUnreadable(nowNanos, seed) && isHere(seed) == onThisMachine) {
                missing.add(seed.address);
            }
        }
        return missing;
    }

    private static boolean isUnreadable(long nowNanos, Seed seed) {
        return seed.unreadable != null && nowNanos - seed.unreadableNanos < UNREADABLE_NANOS;
    }

    /** One seed for each node that the seeds stand for, and that is neither this one nor a live member. */
    private Set<Seed> vacant() {
        Set<Seed> vacant = new LinkedHashSet<>();
        boolean isIpv6 = self.record().gossip().isIpv6();
        for (List<Seed> entry : entries) {
            Set<Origin> found = new LinkedHashSet<>();
            List<Seed> ofOwnVersion = new ArrayList<>();
            List<Seed> ofOtherVersion = new ArrayList<>();
            int ipv6Count = 0;
            for (Seed seed : entry) {
                ipv6Count += seed.address.isIpv6() ? 1 : 0;
                Origin node = nodeAt(seed);
                if (node != null) {
                    found.add(node);
                } else {
                    (seed.address.isIpv6() == isIpv6 ? ofOwnVersion : ofOtherVersion).add(seed);
                }
            }
            int missingCount = Math.max(ipv6Count, entry.size() - ipv6Count) - found.size();
            boolean isOwnEnough = ofOwnVersion.size() >= Math.min(missingCount, ofOtherVersion.size());
            List<Seed> silent = isOwnEnough ? ofOwnVersion : ofOtherVersion;
            vacant.addAll(silent.subList(0, Math.max(0, Math.min(missingCount, silent.size()))));
        }
        return vacant;
    }

    /** This node or the live member that is known to be behind a seed, or null. */
    private @Nullable Origin nodeAt(Seed seed) {
        if (isSelf(seed)) {
            return self.origin();
        }
        MemberRow member = table.liveByAddress(seed.address);
        if (member == null && isOwnHostName(seed)) {
            member = table.liveByAddress(new Address(self.record().gossip().host(), seed.address.port()));
        }
        if (member == null && seed.answeredBy != null) {
            member = table.get(seed.answeredBy);
        }
        return member != null && member.isLive() ? member.origin() : null;
    }

    /** The seeds {@linkplain #withoutMember without a member} that have neither answered nor been forgotten. */
    List<Address> unanswered(long nowNanos, boolean onThisMachine) {
        List<Address> unanswered = withoutMember(nowNanos, onThisMachine);
        unanswered.removeIf(address -> {
            Seed seed = seeds.get(address);
            return seed != null && (seed.hasAnswered() || seed.isForgotten);
        });
        return unanswered;
    }

    private boolean isHere(Seed seed) {
        String host = seed.address.host();
        return THIS_MACHINE.contains(host) || host.equals(self.record().gossip().host()) || isOwnHostName(seed);
    }

    /** Whether the seed is a name that resolves to loopback here, as a machine's own name does on Debian. */
    private boolean isOwnHostName(Seed seed) {
        return seed.isNamed && seed.address.isLoopback() && !self.record().gossip().isLoopback();
    }

    boolean areAnswered() {
        if (!known) {
            return false;
        }
        // This runs after each input, so the usual case allocates nothing.
        for (Seed seed : seeds.values()) {
            if (!seed.hasAnswered() && nodeAt(seed) == null && (seed.twin == null || nodeAt(seed.twin) == null)) {
                return silent().isEmpty();
            }
        }
        return true;
    }

    boolean areOnlySelf() {
        if (!known) {
            return false;
        }
        for (Seed seed : seeds.values()) {
            if (!isSelf(seed)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the seeds name at most one other node. */
    boolean nameOneOther() {
        int others = 0;
        for (Seed seed : seeds.values()) {
            others += isSelf(seed) || seed.twin != null && seed.address.isIpv6() ? 0 : 1;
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
                if (isSelf(seed) || table.liveByAddress(seed.address) != null || mayBeReassigned(seed)) {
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

    /**
     * Whether a name may still resolve to the address of a member that has gone, although a stranger has it now. Such a
     * seed is not contacted until a later lookup confirms it. The member's successor has seeds too, and does not wait
     * for that. The only seed of a node is exempt, because it is often the one node that has no seeds.
     */
    private boolean mayBeReassigned(Seed seed) {
        if (isTrusted(seed)) {
            return false;
        }
        for (MemberRow gone : table.gone()) {
            boolean wasThere = gone.address().equals(seed.address) || gone.origin().equals(seed.answeredBy)
                    || seed.twin != null && gone.address().equals(seed.twin.address);
            if (wasThere && seed.resolvedNanos - gone.sinceNanos() < STALE_NAME_NANOS) {
                return true;
            }
        }
        return false;
    }

    /** Whether any node at this seed is taken for the one that the config means. */
    private boolean isTrusted(Seed seed) {
        return !seed.isNamed || seed.address.isLoopback() || seeds.size() == (seed.twin == null ? 1 : 2);
    }

    private void ask(long nowNanos, Address address, Seed seed) {
        int sequence = outbox.nextSequence();
        asked.put(sequence, address);
        outbox.sendRecordAndPing(address, self.record(), sequence);
        if (Deadlines.isDue(nowNanos, seed.slowNanos)) {
            boolean isAnyRunning = seeds.values().stream().anyMatch(other -> nodeAt(other) != null);
            seed.nextNanos = Deadlines.after(nowNanos, isAnyRunning ? slowDelay() : LAST_DELAY_NANOS);
        } else {
            seed.nextNanos = Deadlines.after(nowNanos, seed.delayNanos);
            seed.delayNanos = Math.min(2 * seed.delayNanos, LAST_DELAY_NANOS);
        }
    }

    private List<Address> silent() {
        List<Address> silent = new ArrayList<>();
        for (Seed seed : vacant()) {
            if (!seed.hasAnswered()) {
                silent.add(seed.address);
            }
        }
        return silent;
    }

    private boolean isSelf(Seed seed) {
        return isOwnAddress(seed) || seed.twin != null && isOwnAddress(seed.twin);
    }

    private boolean isOwnAddress(Seed seed) {
        Address own = self.record().gossip();
        return seed.isSelf || seed.address.equals(own) || isOwnHostName(seed) && seed.address.port() == own.port();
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

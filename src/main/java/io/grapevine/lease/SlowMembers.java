package io.grapevine.lease;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.LeaseMessage;
import io.grapevine.protocol.LeaseMessage.SlowPeers;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.replication.send.PeerDelays;
import io.grapevine.roster.RosterView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Decides which members of the region are slow.
 *
 * <p>One writer cannot tell whether a peer is slow, their link, or the writer itself. So a node that finds a slow peer
 * ({@link PeerDelays}) reports that to its region, and the other writers answer with their own findings. A member is
 * <b>confirmed</b> as slow if most of the other seats that report name it. A healthy region sends nothing.
 */
public final class SlowMembers {

    private static final long REVIEW_NANOS = 100_000_000L;
    private static final long REPEAT_NANOS = 500_000_000L;
    /** A report counts for this long, which outlasts the gaps of a link that flaps. */
    private static final long REPORT_NANOS = 5_000_000_000L;
    /** A member is confirmed only after this time, in which the writers that disagree can say so. */
    private static final long OBJECTION_NANOS = 1_000_000_000L;

    /** Hears that a member has turned slow, or is not slow any more. */
    public interface Listener {
        void onChange(String name, boolean isSlow);
    }

    private record Report(List<Long> runs, long untilNanos) {}

    private final OrMap map;
    private final Membership membership;
    private final RosterView roster;
    private final PeerDelays delays;
    private final FreshnessLease lease;
    private final BiConsumer<Address, LeaseMessage> outgoing;
    private final Listener listener;
    private final Map<Origin, Report> reports = new LinkedHashMap<>();
    /** Since when most reports have named each of these members. */
    private final Map<String, Long> namedSinceNanos = new LinkedHashMap<>();

    private List<Long> sent = List.of();
    private SortedSet<String> confirmed = new TreeSet<>();
    private SortedSet<String> names = new TreeSet<>();
    private long reviewedNanos;
    private long sentNanos;

    public SlowMembers(
            OrMap map,
            Membership membership,
            RosterView roster,
            PeerDelays delays,
            FreshnessLease lease,
            BiConsumer<Address, LeaseMessage> outgoing,
            Listener listener,
            Now now) {
        this.map = map;
        this.membership = membership;
        this.roster = roster;
        this.delays = delays;
        this.lease = lease;
        this.outgoing = outgoing;
        this.listener = listener;
        reviewedNanos = now.nanos();
        sentNanos = now.nanos() - REPEAT_NANOS;
    }

    public void onReport(Now now, Origin sender, SlowPeers report) {
        if (membership.peer(sender) != null) {
            reports.put(sender, new Report(report.runs(), now.nanos() + REPORT_NANOS));
        }
    }

    /** To be called after each input. Most calls take constant time. */
    public void advance(Now now) {
        if (delays.trySample(now, map.seenCount()) && now.nanos() - reviewedNanos >= REVIEW_NANOS) {
            reviewedNanos = now.nanos();
            review(now);
        }
    }

    /** The confirmed members, and the peers that only this node finds slow, unless it is slow itself. */
    public List<String> names() {
        return List.copyOf(names);
    }

    boolean isConfirmed(String name) {
        return confirmed.contains(name);
    }

    private void review(Now now) {
        String self = membership.self().name();
        List<Long> found = delays
                .findSlow(peers -> roster.regionSeats().isMajority(name -> name.equals(self) || peers.contains(name)))
                .stream()
                .map(peer -> LeaseMessage.runOf(peer.origin()))
                .toList();
        reports.remove(map.self());
        reports.values().removeIf(report -> now.nanos() - report.untilNanos >= 0);
        boolean isAsked = reports.values().stream().anyMatch(report -> !report.runs.isEmpty());
        if (!isAsked && found.isEmpty() && sent.isEmpty() && names.isEmpty() && namedSinceNanos.isEmpty()) {
            return;
        }
        List<MemberRecord> members =
                new ArrayList<>(lease.applies(now) ? lease.group().peers() : List.of());
        if (!found.isEmpty() || !sent.isEmpty() || isAsked && delays.hasEvidence()) {
            report(now, members, found);
        }
        members.add(membership.self());
        confirm(now, members);
        SortedSet<String> slow = new TreeSet<>(confirmed);
        if (!confirmed.contains(self)) {
            members.stream()
                    .filter(member -> found.contains(LeaseMessage.runOf(member.origin())))
                    .forEach(member -> slow.add(member.name()));
        }
        slow.stream().filter(name -> !names.contains(name)).forEach(name -> listener.onChange(name, true));
        names.stream().filter(name -> !slow.contains(name)).forEach(name -> listener.onChange(name, false));
        names = slow;
    }

    private void report(Now now, List<MemberRecord> peers, List<Long> found) {
        reports.put(map.self(), new Report(found, now.nanos() + REPORT_NANOS));
        if (!found.equals(sent) || now.nanos() - sentNanos >= REPEAT_NANOS) {
            sent = found;
            sentNanos = now.nanos();
            peers.forEach(peer -> outgoing.accept(peer.gossip(), new SlowPeers(found)));
        }
    }

    private void confirm(Now now, List<MemberRecord> members) {
        Map<Origin, Report> ofSeats = new LinkedHashMap<>(reports);
        ofSeats.keySet().removeIf(sender -> !lease.group().hasSeat(sender));
        List<String> named = members.stream()
                .filter(member -> isNamedByMost(member.origin(), ofSeats))
                .map(MemberRecord::name)
                .toList();
        namedSinceNanos.keySet().retainAll(named);
        confirmed = new TreeSet<>();
        for (String name : named) {
            if (now.nanos() - namedSinceNanos.computeIfAbsent(name, first -> now.nanos()) >= OBJECTION_NANOS) {
                confirmed.add(name);
            }
        }
    }

    private static boolean isNamedByMost(Origin member, Map<Origin, Report> reports) {
        int lead = 0;
        for (Map.Entry<Origin, Report> report : reports.entrySet()) {
            if (!report.getKey().equals(member)) {
                lead += report.getValue().runs.contains(LeaseMessage.runOf(member)) ? 1 : -1;
            }
        }
        return lead > 0;
    }
}

package io.grapevine.membership;

import io.grapevine.base.Deadlines;

/** Creates and connects the parts of one node's membership. */
final class MembershipParts {

    final MembershipContext common;
    final LocalHealth health = new LocalHealth();
    final BroadcastQueue broadcasts = new BroadcastQueue();
    final StateSync sync = new StateSync();
    final Suspicions suspicions;
    final FailureDetector detector;
    final IndirectProbes indirectProbes;
    final DeadMembers deadMembers;
    final NameConflicts conflicts;
    final Seeds seeds;
    final RememberedSeats remembered;
    final RestartWatch restarts;
    final Introductions introductions;
    final AddressCheck addressCheck;
    final Admission admission;
    final GossipRounds rounds;
    final RecordMerger merger;

    MembershipParts(long nowNanos, MembershipContext common) {
        this.common = common;
        suspicions = new Suspicions(common.settings(), common.random());
        detector = new FailureDetector(common, health);
        indirectProbes = new IndirectProbes(common);
        conflicts = new NameConflicts(common);
        seeds = new Seeds(nowNanos, common);
        deadMembers = new DeadMembers(common, seeds);
        remembered = new RememberedSeats(common);
        restarts = new RestartWatch(nowNanos, common, seeds, remembered);
        introductions = new Introductions(common, seeds, remembered);
        addressCheck = new AddressCheck(common);
        admission = new Admission(nowNanos, common.settings());
        rounds = new GossipRounds(nowNanos, common, broadcasts);
        merger = new RecordMerger(nowNanos, this);
    }

    /** The earliest wake-up that any part asks for. */
    long nextNanos() {
        long next = Deadlines.earlier(detector.nextNanos(), indirectProbes.nextNanos());
        next = Deadlines.earlier(next, suspicions.nextNanos());
        next = Deadlines.earlier(next, deadMembers.nextNanos());
        next = Deadlines.earlier(next, conflicts.nextNanos());
        next = Deadlines.earlier(next, seeds.nextNanos());
        next = Deadlines.earlier(next, addressCheck.nextNanos());
        next = Deadlines.earlier(next, admission.nextNanos());
        return Deadlines.earlier(next, rounds.nextNanos());
    }
}

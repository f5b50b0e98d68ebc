package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.node.Node;
import io.grapevine.node.NodeEvent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part that this node plays in a group: which group it follows, whether it is a member of its Raft log, and whether it leads. */
final class Replica implements DurableLog.Source {

    /** How much of the stack trace of a failure is logged. */
    private static final int REPORTED_FRAMES = 8;

    private final StrongContext context;
    private final StrongState state;
    private final Peers peers;
    private final Generations generations;
    private final GroupChoice choice;
    private final Abandonment abandonment;
    private final FeedServer feed;
    private final FeedClient follower;

    private Origin origin;
    private Voter self;
    private @Nullable Group group;
    /** From what that group was founded, if this node knows it. */
    private @Nullable Fork fork;
    private @Nullable RaftMember raft;
    private @Nullable Leader leader;
    private LogStore log = LogStore.NONE;
    /** The voters that an earlier run has known, until a leader tells them. */
    private List<Voter> restoredVoters = List.of();
    /** The last status of another node that led the group, and when it came. */
    private @Nullable Status lastLeader;
    private long leaderNanos;
    /** The end of the leader's log when it first listed this node as a member. */
    private long listedIndex;
    private String obstacle = "";
    private List<String> reportedOutdated = List.of();
    /** What went wrong while Raft was running. It is handled when Raft has returned. */
    private @Nullable Throwable failure;

    Replica(StrongContext context, Origin origin) {
        this.context = context;
        this.state = context.state();
        this.peers = context.peers();
        this.generations = new Generations(context.settings(), peers);
        this.choice = new GroupChoice(context, generations);
        this.abandonment = new Abandonment(context);
        this.feed = new FeedServer(state, context.mailbox());
        this.follower = new FeedClient(state, context.mailbox(), context.clock());
        this.origin = origin;
        this.self = new Voter(context.driver().name(), origin, 0, false);
    }

    /** The present run of this node. */
    Origin origin() {
        return origin;
    }

    Voter self() {
        return self;
    }

    @Override
    public @Nullable Group group() {
        return group;
    }

    /** Null unless this node leads. */
    @Nullable Leader leader() {
        return leader;
    }

    boolean hasState() {
        return state.isOf(group);
    }

    boolean votes() {
        return raft != null && raft.votes();
    }

    boolean isMember() {
        return raft != null;
    }

    /** Why there is no leader, as far as known. */
    String obstacle() {
        return obstacle;
    }

    /** How long it has known no leader of its group. */
    long leaderlessNanos() {
        return context.clock().nanos() - leaderNanos;
    }

    /** The voters as this node knows them. */
    List<Voter> voters() {
        Status.View told = lastLeader == null ? null : lastLeader.view();
        return raft != null && raft.voters().contains(self) ? raft.voters() : told == null ? restoredVoters : told.voters();
    }

    Status status(boolean hasEntries, boolean isLeaving) {
        RaftMember member = raft;
        Status.Role role = !hasState() ? Status.Role.LOADING
                : leader != null && leader.isServing() ? Status.Role.SERVING
                : member != null && member.isLeader() ? Status.Role.LEADER : Status.Role.FOLLOWER;
        return new Status(origin, self, context.settings().prefixes(), hasEntries, isLeaving, log.problem(), position(), log.durablePosition(),
                state.writeCount(), group != null && peers.hasSeenLineageServing(group), group == null ? null : new Status.View(group, role,
                member == null ? 0 : member.term(), voters(), member == null ? List.of() : member.members(), leader == null ? "" : leader.prefixes().problem(), fork));
    }

    @Override
    public Position position() {
        return raft != null && hasTail(raft) ? raft.position() : state.position();
    }

    /** Whether the Raft log continues the state. It does not if the feed has brought a later term than that of its uncommitted end. */
    private boolean hasTail(RaftMember member) {
        return hasState() && member.position().compareTo(state.position()) > 0;
    }

    /** Differs whenever the status has changed in more than its position. It is cheap enough for each turn. */
    long signature() {
        RaftMember member = raft;
        long flags = (hasState() ? 1 : 0) | (leader != null && leader.isServing() ? 2 : 0) | (state.isSweeping() ? 4 : 0);
        return member == null ? flags
                : flags | (member.isLeader() ? 8 : 0) | (member.isSettled() ? 16 : 0) | (leader == null ? 0 : 32) | member.term() + member.membersIndex() << 6;
    }

    Abandonment abandonment() {
        return abandonment;
    }

    // ---- the disk

    /** Takes what recovery has found, before the node has told anybody of itself. */
    void restore(Now now, LogStore onDisk, LogRecovery.Result found) {
        StoredRaft stored = found.raft();
        log = onDisk;
        follower.setLog(onDisk);
        group = found.group();
        restoredVoters = found.voters();
        self = stored == null ? new Voter(self.name(), origin, 0, true) : stored.self();
        if (stored != null && group != null) {
            startRaft(now, group, stored);
        }
    }

    @Override
    public void writeRaft() {
        if (raft != null) {
            raft.store();
        }
    }

    LogStore log() {
        return log;
    }

    /** Whether this node can acknowledge records, and has those up to a position. */
    boolean hasStored(Position wanted) {
        return log.isInUse() && position().compareTo(wanted) >= 0;
    }

    /** Others take a new identity as proof that the old one is gone for good. So they must not hear of it while a restart could bring the old one back. */
    boolean mayAnnounce() {
        return !log.holdsFormerIdentity();
    }

    // ---- messages

    void onRaftMessage(Now now, RaftCodec.Addressed message) {
        if (raft != null) {
            raft.onMessage(message);
            afterRaft(now);
        }
    }

    void onFetch(Now now, Origin from, FeedMessages.Fetch fetch) {
        feed.onFetch(now, from, fetch, hasState() ? group : null);
    }

    FeedClient follower() {
        return follower;
    }

    void onLoss(Origin peer) {
        follower.onLoss(peer);
        if (raft != null) {
            raft.onLoss(peer);
        }
    }

    void onBusy(Origin peer) {
        if (raft != null) {
            raft.onBusy(peer);
        }
    }

    // ---- turns

    /** Returns the nanoseconds until there is more to do. */
    long run(Now now) {
        state.sweep(now);
        long nextNanos = Long.MAX_VALUE;
        if (raft != null) {
            nextNanos = raft.run();
            afterRaft(now);
        }
        if (leader != null) {
            nextNanos = Math.min(nextNanos, leader.run(now));
            afterRaft(now);
        }
        Group followed = group;
        Status source = lastLeader;
        if (followed != null && source != null && followsFeed() && !abandonment.isPending()) {
            follower.follow(now, followed, source.origin());
        } else {
            follower.stop();
        }
        if (hasState()) {
            feed.push(now);
        } else {
            feed.clear();
        }
        log.run();
        return state.isSweeping() || follower.isBusy() ? 0 : nextNanos;
    }

    /** A leader never does, even if it has heard of a successor: undoing its uncommitted writes later would overwrite what the feed has brought. */
    private boolean followsFeed() {
        return raft == null || !raft.isLeader() && (raft.needsFeed() || !raft.voters().contains(self));
    }

    /** Called ten times a second. */
    void tick(Now now, Node node) {
        feed.forgetSilent();
        state.entries().forgetEndedDue();
        reportOutdated();
        if (raft != null) {
            raft.setRoundTrip(peers.longestRoundTripNanos(raft.voters()));
        }
        if (leader != null) {
            leader.tick(now, node, origin);
        }
    }

    /** A node of an earlier release that joins after the upgrade knows nothing of the log, and grants the locks that are held in it. */
    private void reportOutdated() {
        List<String> outdated = leader == null || state.prefixes().active().isEmpty() ? List.of() : peers.outdated();
        if (!reportedOutdated.containsAll(outdated)) {
            context.report(NodeEvent.Level.ALARM, "strong-outdated", "these nodes run an earlier release, which does not see strong keys: "
                    + String.join(", ", outdated) + ". Their clients find queues empty and locks free; stop them or upgrade them");
        }
        reportedOutdated = outdated;
    }

    /** Acts on the statuses of the other nodes. */
    void review(Now now, Status own, Origin present) {
        if (!present.equals(origin)) {
            leaveRaft(now);
            peers.forget(origin);
            origin = present;
            self = new Voter(self.name(), present, self.serial(), self.isDurable());
            return;
        }
        Group better = choice.better(own.view());
        if (better != null) {
            // The status of this node is outdated now. Another review follows at once.
            join(now, better);
            return;
        }
        Status led = peers.leaderOf(group);
        Status.View view = led == null ? null : led.view();
        if (led == null || view == null) {
            awaitLeader(now, own);
            return;
        }
        leaderNanos = context.clock().nanos();
        obstacle = "";
        if (!led.origin().equals(origin)) {
            lastLeader = led;
            fork = fork == null ? view.fork() : fork;
            follow(now, led, view);
        }
        log.onVoters(voters());
        if (leader != null) {
            leader.review(now, own.isLeaving() || !own.diskProblem().isEmpty(), choice.mayServe(own));
            afterRaft(now);
        }
    }

    private void follow(Now now, Status led, Status.View view) {
        boolean isListed = view.members().contains(self);
        if (raft == null && isListed && hasState()) {
            listedIndex = led.position().index();
            startRaft(now, view.group(), null);
        } else if (raft != null && !isListed && view.term() >= raft.term() && led.position().index() > listedIndex) {
            leaveRaft(now);
        }
    }

    private void awaitLeader(Now now, Status own) {
        Generations.Decision decision = generations.decide(now, own);
        obstacle = decision.obstacle();
        if (decision.founds()) {
            found(now, false);
        }
    }

    /** Reports what a forced generation would be founded from. If that is confirmed, the node with the most advanced state founds it. */
    Recovery recover(Now now, boolean isConfirmed) {
        Recovery plan = generations.planRecovery(now, leaderlessNanos());
        Status founder = isConfirmed && !plan.isRefused() ? peers.named(plan.founder()) : null;
        if (founder != null && founder.origin().equals(origin)) {
            found(now, true);
        } else if (founder != null) {
            context.mailbox().begin(founder.origin(), MessageKind.RECOVER);
        }
        return plan;
    }

    private void found(Now now, boolean isForced) {
        Fork from = new Fork(group != null && hasState() ? group.tag() : 0, position());
        if (raft != null && hasTail(raft)) {
            raft.applyTail(now);
        }
        Group last = group;
        leaveRaft(now);
        Group founded = generations.next(now, self, last, isForced);
        if (last != null || isForced) {
            context.report(NodeEvent.Level.ALARM, "strong-generation", (isForced ? "an operator has given up the missing voters of strong keys"
                    : "a majority of the voters of strong keys has lost its log") + ", so this node founds generation " + founded.generation()
                    + " from the most advanced state that is left; writes that only the lost voters had are gone");
        }
        leaderNanos = context.clock().nanos();
        enter(founded, from);
        state.found(founded);
        startRaft(now, founded, null);
    }

    private void join(Now now, Group better) {
        Fork ofBetter = peers.forkOf(better);
        String loss = abandonment.reason(group, position(), better, ofBetter);
        if (loss != null && leader == null && raft != null && hasTail(raft)) {
            raft.applyTail(now);
        }
        leaveRaft(now);
        if (loss != null) {
            abandonment.setAside(loss, better);
        } else if (group != null && better.supersedes(group)) {
            context.report(NodeEvent.Level.WARN, "strong-generation", "an operator has given up generation " + group.generation()
                    + " of the strong keys; this node follows generation " + better.generation());
        }
        enter(better, ofBetter);
    }

    private void enter(Group entered, @Nullable Fork from) {
        group = entered;
        fork = from;
        lastLeader = null;
        restoredVoters = List.of();
        listedIndex = 0;
        feed.clear();
        follower.stop();
        context.hooks().review();
    }

    // ---- Raft

    private void startRaft(Now now, Group of, @Nullable StoredRaft stored) {
        RaftMember member = new RaftMember(context, of, self, this::onCommitted, log.newRaftStorage(), stored);
        raft = member;
        member.start();
        afterRaft(now);
    }

    /** Gives up the Raft log, and with it the identity. */
    private void leaveRaft(Now now) {
        stepDown(now);
        if (raft != null) {
            raft = null;
            self = self.next();
            log.onLeft();
            context.hooks().review();
        }
    }

    private void onCommitted(long index, @Nullable LogRecord record) {
        RaftMember member = raft;
        if (member == null || group == null || failure != null) {
            return;
        }
        try {
            Now now = context.now();
            stepDownIfDeposed(now);
            if (index > state.index()) {
                log.onCommitted(index);
            }
            if (record == null) {
                state.skipTo(index);
            } else if (leader != null) {
                leader.journal().onCommitted(now, index, record);
            } else {
                state.apply(now, index, record);
                if (member.isLeader() && record.term() == member.term()) {
                    follower.stop();
                    leader = new Leader(now, context, group, self, member);
                    context.report(NodeEvent.Level.INFO, "strong-leader", "this node leads the strong keys in term " + member.term() + " of generation "
                            + group.generation());
                }
            }
        } catch (RuntimeException | Error e) {
            // MicroRaft would go on with the next record.
            failure = e;
        }
    }

    private void afterRaft(Now now) {
        Throwable failed = failure;
        if (failed != null) {
            onFailure(now, failed);
        } else if (raft != null && raft.hasEnded()) {
            leaveRaft(now);
        } else {
            stepDownIfDeposed(now);
        }
    }

    private void stepDownIfDeposed(Now now) {
        if (leader != null && raft != null && (!raft.isLeader() || raft.term() != leader.journal().term())) {
            stepDown(now);
        }
    }

    private void stepDown(Now now) {
        Leader ended = leader;
        leader = null;
        if (ended != null) {
            ended.end(now);
        }
    }

    /** The state may be half changed. The node behaves as if it had restarted, and fetches it again. */
    void onFailure(Now now, Throwable cause) {
        failure = null;
        context.report(NodeEvent.Level.ALARM, "strong-failed", "this node discards its log of strong keys and fetches them again, because of " + cause + " at "
                + Stream.of(cause.getStackTrace()).limit(REPORTED_FRAMES).toList());
        state.invalidate();
        follower.stop();
        leaveRaft(now);
    }
}

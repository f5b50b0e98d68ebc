package io.grapevine.caspaxos;

import io.grapevine.atomic.Operation;
import io.grapevine.base.Deadlines;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.caspaxos.AtomicMessage.Answer;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import io.grapevine.caspaxos.AtomicMessage.Request;
import io.grapevine.caspaxos.AtomicMessage.VotersQuery;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The atomic keys and locks as one node sees them between its start and its end: linearizable as long as a majority of the voters is up.
 *
 * <p>Any node takes operations. Some nodes, known by name, vote on them. Inputs are methods, outputs are polled after each input.
 * Callers hold the node's lock.
 */
final class AtomicKeys {

    private final AtomicContext context;
    private final KeyedHash hash;
    private final Acceptor acceptor;
    private final VoterChanges changes;
    private final Calls calls;
    private final Handover handover;

    /** @param hash the same on all nodes: it assigns keys to registers */
    AtomicKeys(Now now, AtomicSettings settings, Voter self, KeyedHash hash, RandomGenerator random, ClusterClock clock) {
        this.hash = hash;
        context = new AtomicContext(settings, self, random, clock);
        acceptor = new Acceptor(self, context.known);
        changes = new VoterChanges(context, now);
        calls = new Calls(context);
        handover = new Handover(context, calls);
    }

    // ---- inputs

    /**
     * Begins an operation on a single key or lock. It may end at once, for instance if no majority of the voters is there.
     *
     * @param deadlineNanos when to give up
     * @param onEnd what {@link Call#wake} runs
     */
    Call submit(Now now, Operation operation, long deadlineNanos, Consumer<Call> onEnd) {
        Call call = new Call(operation, onEnd);
        calls.submit(now, register(operation), call, deadlineNanos);
        runOn(now);
        return call;
    }

    private int register(Operation operation) {
        byte[] key = operation.key().toArray();
        return (int) Long.remainderUnsigned(hash.hash(key, 0, key.length), context.settings.registers());
    }

    /** A member is there, or is another run from here on. It may know of voters of whom this node has not heard yet. */
    void onPeer(Voter peer) {
        context.onPeer(peer);
        if (context.known.newest() == null && !peer.equals(context.self)) {
            context.send(peer, new VotersQuery(context.requests.next()));
        }
    }

    /** A member is dead, has left or was replaced. */
    void onPeerGone(Origin origin) {
        context.onPeerGone(origin);
    }

    /** The process did not run for a while. It cannot know for how long others were able to renew their locks. */
    void onPause() {
        calls.onPause();
    }

    /** Ends all operations, because the node ends. */
    void close(Now now) {
        calls.close(now);
    }

    /**
     * Goes on with the {@link Handover}. Returns its result; null until there is one.
     *
     * @param areAllHere whether the named nodes that are not {@link #live} do not exist
     */
    @Nullable Contents handOver(Now now, boolean areAllHere) {
        handover.poll(now, areAllHere);
        runOn(now);
        return handover.contents();
    }

    void onMessage(Now now, Voter from, AtomicMessage message) {
        take(now, from, message);
        runOn(now);
    }

    void onWakeup(Now now) {
        context.requests.onWakeup(now);
        changes.onWakeup(now);
        runOn(now);
    }

    /** Does what needs no further input: this node may vote as well, and asks itself without the network. */
    private void runOn(Now now) {
        do {
            for (AtomicMessage message = context.pollToSelf(); message != null; message = context.pollToSelf()) {
                take(now, context.self, message);
            }
            handover.sealMore(now);
        } while (calls.runNext(now));
    }

    private void take(Now now, Voter from, AtomicMessage message) {
        if (message instanceof Request request) {
            context.send(from, acceptor.onRequest(request));
            return;
        }
        if (message instanceof NewestVoters newest) {
            context.known.learn(newest.set(), newest.complete());
            handover.onVoters(from, newest);
        }
        context.requests.onAnswer(now, from, (Answer) message);
    }

    // ---- outputs

    long nextWakeupNanos() {
        return Deadlines.earlier(context.requests.nextWakeupNanos(), changes.nextCheckNanos());
    }

    @Nullable Outgoing pollMessage() {
        return context.pollOutgoing();
    }

    /** An operation that has ended. */
    @Nullable Call pollEnded() {
        return calls.pollEnded();
    }

    /** Whether a node that may vote does, and holds all registers. Only then may the next of them restart. */
    boolean isReady() {
        return changes.isReady();
    }

    /** Whether this node knows that registers are being sealed. */
    boolean isSealing() {
        return acceptor.hasSealed() || handover.isSealing();
    }

    /** Whether a majority of the newest voters is there, so that operations can be done. */
    boolean canDecide() {
        return context.canDecide();
    }

    /** Whether a majority of the newest voters may still be alive. A voter is lost if its node was restarted. */
    boolean mayDecideAgain() {
        VoterSet set = context.known.newest();
        return set != null && set.voters().size() - context.replacedCount(set) >= set.majority();
    }

    /** Whether all registers were carried over to the newest voters, as far as this node knows. */
    boolean isComplete() {
        return context.known.newest() != null && context.known.isComplete();
    }

    /** Whether this node is one of the newest voters. */
    boolean votes() {
        VoterSet set = context.known.newest();
        return set != null && set.has(context.self);
    }

    /** The nodes that may vote and are there, this one included, sorted by name. */
    List<Voter> live() {
        return context.live();
    }

    /** The newest voters that this node knows, or null. */
    @Nullable VoterSet voters() {
        return context.known.newest();
    }
}

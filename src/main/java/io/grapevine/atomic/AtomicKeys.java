package io.grapevine.atomic;

import io.grapevine.atomic.AtomicMessage.Answer;
import io.grapevine.atomic.AtomicMessage.NewestVoters;
import io.grapevine.atomic.AtomicMessage.Request;
import io.grapevine.atomic.AtomicMessage.VotersQuery;
import io.grapevine.atomic.Operation.Clear;
import io.grapevine.atomic.Operation.GetAll;
import io.grapevine.base.Deadlines;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The atomic keys and locks as one node sees them between its start and its end: linearizable as long as a majority of the voters is up.
 *
 * <p>Any node takes operations. Some nodes, known by name, vote on them. Inputs are methods, outputs are polled after each input.
 * Callers hold the node's lock.
 */
public final class AtomicKeys {

    private final AtomicContext context;
    private final KeyedHash hash;
    private final Acceptor acceptor;
    private final VoterChanges changes;
    private final Calls calls;

    /** @param hash the same on all nodes: it assigns keys to registers */
    public AtomicKeys(Now now, AtomicSettings settings, Voter self, KeyedHash hash, RandomGenerator random, ClusterClock clock) {
        this.hash = hash;
        context = new AtomicContext(settings, self, random, clock);
        acceptor = new Acceptor(self, context.known);
        changes = new VoterChanges(context, now);
        calls = new Calls(context);
    }

    // ---- inputs

    /**
     * Begins an operation. It may end at once, for instance if no majority of the voters is there.
     *
     * @param deadlineNanos when to give up
     * @param onEnd what {@link Call#wake} runs
     */
    public Call submit(Now now, Operation operation, long deadlineNanos, Runnable onEnd) {
        Call call = calls.submit(now, register(operation), operation, deadlineNanos, onEnd);
        runOn(now);
        return call;
    }

    private int register(Operation operation) {
        if (operation instanceof Clear clear) {
            return clear.register() % context.settings.registers();
        }
        if (operation instanceof GetAll all) {
            return all.register() % context.settings.registers();
        }
        byte[] key = operation.key().toArray();
        return (int) Long.remainderUnsigned(hash.hash(key, 0, key.length), context.settings.registers());
    }

    /** A member is there, or is another run from here on. It may know of voters of whom this node has not heard yet. */
    public void onPeer(Voter peer) {
        context.onPeer(peer);
        if (context.known.newest() == null && !peer.equals(context.self)) {
            context.send(peer, new VotersQuery(context.requests.next()));
        }
    }

    /** A member is dead, has left or was replaced. */
    public void onPeerGone(Origin origin) {
        context.onPeerGone(origin);
    }

    /** Whether the first voters may be founded. Not while nodes are there that name other voters: those may still decide. */
    public void allowFounding(boolean allowed) {
        context.known.allowFounding(allowed);
    }

    /** The process did not run for a while. It cannot know for how long others were able to renew their locks. */
    public void onPause() {
        calls.onPause();
    }

    /** Ends all operations, because the node ends. */
    public void close(Now now) {
        calls.close(now);
    }

    public void onMessage(Now now, Voter from, AtomicMessage message) {
        take(now, from, message);
        runOn(now);
    }

    public void onWakeup(Now now) {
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
        } while (calls.runNext(now));
    }

    private void take(Now now, Voter from, AtomicMessage message) {
        if (message instanceof Request request) {
            context.send(from, acceptor.onRequest(request));
            return;
        }
        if (message instanceof NewestVoters newest) {
            context.known.learn(newest.set(), newest.complete());
        }
        context.requests.onAnswer(now, from, (Answer) message);
    }

    // ---- outputs

    public long nextWakeupNanos() {
        return Deadlines.earlier(context.requests.nextWakeupNanos(), changes.nextCheckNanos());
    }

    public @Nullable Outgoing pollMessage() {
        return context.pollOutgoing();
    }

    /** An operation that has ended. */
    public @Nullable Call pollEnded() {
        return calls.pollEnded();
    }

    /** Whether a node that may vote does, and holds all registers. Only then may the next of them restart. */
    public boolean isReady() {
        return changes.isReady();
    }

    /** Whether a majority of the newest voters is there, so that operations can be done. */
    public boolean canDecide() {
        return context.canDecide();
    }

    /** Whether a majority of the newest voters may still be alive. A voter is lost if its node was restarted. */
    public boolean mayDecideAgain() {
        VoterSet set = context.known.newest();
        return set != null && set.voters().size() - context.replacedCount(set) >= set.majority();
    }

    /** Whether all nodes are there that found the first set of voters, or the next first one after all votes were lost. */
    public boolean isFounding() {
        VoterSet set = context.known.newest();
        return (set == null || context.liveCount(set) == 0) && context.known.isFoundingAllowed()
                && context.live().size() == context.settings.voters().size();
    }

    /** Whether all registers were carried over to the newest voters, as far as this node knows. */
    public boolean isComplete() {
        return context.known.newest() != null && context.known.isComplete();
    }

    /** The registers as this node knows them, if it votes. Others may have changed them since, or at this moment. */
    public List<Register> registers() {
        return acceptor.registers();
    }

    /** Whether this node is one of the newest voters. */
    public boolean votes() {
        VoterSet set = context.known.newest();
        return set != null && set.has(context.self);
    }

    /** The nodes that may vote and are there, this one included, sorted by name. */
    public List<Voter> live() {
        return context.live();
    }

    /** Operations that run or wait for their turn. */
    public int runningCount() {
        return calls.count();
    }

    /** The newest voters that this node knows, or null. */
    public @Nullable VoterSet voters() {
        return context.known.newest();
    }
}

package io.grapevine.caspaxos;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import io.grapevine.caspaxos.AtomicMessage.VotersQuery;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Seals and reads all registers for the leader of the Raft log, or finds out that there are none. A sealed register never changes, so the next leader may do it
 * again.
 *
 * <p>There are none if a majority of the named nodes answers one query with the fact that it does not vote. No set of voters can then decide any more, nor take
 * those nodes in. The same holds if all named nodes that exist answer so, as in a new cluster with fewer nodes than names.
 */
final class Handover {

    private static final int CALLS_AT_ONCE = 64;
    private static final long ANSWER_NANOS = 10_000_000_000L;
    /** How long the answers to a query are awaited. Longer than the round trip to a far voter. */
    private static final long QUERY_NANOS = 2_000_000_000L;

    private final AtomicContext context;
    private final Calls calls;
    private final SortedMap<Bytes, AtomicEntry> entries = new TreeMap<>();
    private final SortedMap<Bytes, LockEntry> locks = new TreeMap<>();
    /** The calls that seal a register, by its number. */
    private final Map<Integer, Call> running = new TreeMap<>();
    private final Deque<Integer> unsealed = new ArrayDeque<>();
    private long lastVersion;
    private boolean isSealing;
    private boolean areAllHere;
    private long query;
    private long queryNanos;
    /** Those who were there when the query was sent, and those of them who do not vote. */
    private List<Voter> asked = List.of();
    private final Set<Voter> outsiders = new LinkedHashSet<>();

    Handover(AtomicContext context, Calls calls) {
        this.context = context;
        this.calls = calls;
    }

    /** Begins, or asks again. To be called from time to time until there are {@link #contents}. */
    void poll(Now now, boolean areAllHere) {
        this.areAllHere = areAllHere;
        if (!isSealing && context.canDecide()) {
            isSealing = true;
            IntStream.range(0, context.settings.registers()).forEach(unsealed::add);
        }
        boolean isDue = !asked.equals(context.live()) || now.nanos() - queryNanos > QUERY_NANOS;
        if (isDue && !context.canDecide() && contents() == null) {
            query = context.requests.next();
            queryNanos = now.nanos();
            asked = context.live();
            outsiders.clear();
            asked.forEach(voter -> context.send(voter, new VotersQuery(query)));
        }
    }

    void onVoters(Voter from, NewestVoters answer) {
        VoterSet set = answer.set();
        if (answer.request() == query && asked.contains(from) && (set == null || !set.has(from))) {
            outsiders.add(from);
        }
    }

    /** Takes the registers that were sealed, and begins with the next ones. */
    void sealMore(Now now) {
        for (Integer number : List.copyOf(running.keySet())) {
            Call call = Objects.requireNonNull(running.get(number));
            Register register = call.register();
            if (register != null && register.isSealed()) {
                entries.putAll(register.entries());
                locks.putAll(register.locks());
                lastVersion = Math.max(lastVersion, register.lastVersion());
            } else if (call.outcome() != null) {
                unsealed.add(number);
            }
            if (call.outcome() != null) {
                running.remove(number);
            }
        }
        while (running.size() < CALLS_AT_ONCE && !unsealed.isEmpty() && context.canDecide()) {
            int number = unsealed.remove();
            Call call = new Call(null, ended -> {});
            running.put(number, call);
            calls.submit(now, number, call, Deadlines.after(now.nanos(), ANSWER_NANOS));
        }
    }

    boolean isSealing() {
        return isSealing;
    }

    /** Null until all registers are sealed, or it is certain that the rest cannot be read. */
    @Nullable Contents contents() {
        if (isSealing && unsealed.isEmpty() && running.isEmpty()) {
            return new Contents(entries, locks, lastVersion, false);
        }
        boolean hasNoVoters = outsiders.size() > context.settings.voters().size() / 2 || areAllHere && outsiders.containsAll(context.live());
        return hasNoVoters ? new Contents(entries, locks, lastVersion, context.known.newest() != null) : null;
    }
}

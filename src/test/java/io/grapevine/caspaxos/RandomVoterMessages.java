package io.grapevine.caspaxos;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Operation;
import io.grapevine.base.Origin;
import io.grapevine.caspaxos.AtomicMessage.Accept;
import io.grapevine.caspaxos.AtomicMessage.AcceptFirst;
import io.grapevine.caspaxos.AtomicMessage.Accepted;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import io.grapevine.caspaxos.AtomicMessage.Prepare;
import io.grapevine.caspaxos.AtomicMessage.PrepareFirst;
import io.grapevine.caspaxos.AtomicMessage.Promise;
import io.grapevine.caspaxos.AtomicMessage.ReadSealed;
import io.grapevine.caspaxos.AtomicMessage.Refused;
import io.grapevine.caspaxos.AtomicMessage.VotersQuery;
import io.grapevine.caspaxos.Register.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Draws valid messages between voters. */
final class RandomVoterMessages {

    private final RandomGenerator random;
    private final Supplier<Origin> origins;

    RandomVoterMessages(RandomGenerator random, Supplier<Origin> origins) {
        this.random = random;
        this.origins = origins;
    }

    AtomicMessage message() {
        long request = random.nextLong();
        int register = random.nextInt(Register.COUNT);
        return switch (random.nextInt(11)) {
            case 0 -> new VotersQuery(request);
            case 1 -> new Prepare(request, voters(), register, random.nextBoolean() ? Ballot.NONE : ballot());
            case 2 -> new Accept(request, voters(), register, ballot(), register());
            case 3 -> new Accept(request, voters(), AtomicMessage.NEXT_SET, ballot(), voters());
            case 4 -> new ReadSealed(request, voters(), register);
            case 5 -> new PrepareFirst(request, ballot());
            case 6 -> new AcceptFirst(request, ballot(), voters());
            case 7 -> random.nextBoolean() ? new Promise(request, Ballot.NONE, null) : new Promise(request, ballot(), decision());
            case 8 -> new Accepted(request);
            case 9 -> new Refused(request, ballot());
            default -> new NewestVoters(request, random.nextBoolean() ? null : voters(), random.nextBoolean());
        };
    }

    private Decision decision() {
        return random.nextBoolean() ? voters() : register();
    }

    private Ballot ballot() {
        return new Ballot(random.nextLong(1, 1L << random.nextInt(2, 48)), origins.get());
    }

    private VoterSet voters() {
        List<Voter> voters = new ArrayList<>();
        int size = 1 + 2 * random.nextInt(4);
        for (int i = 0; i < size; i++) {
            voters.add(new Voter("grapevine-" + i, origins.get()));
        }
        long number = random.nextInt(3);
        Voter replaced = number == 0 ? null : new Voter(voters.get(random.nextInt(voters.size())).name(), origins.get());
        return new VoterSet(random.nextLong(1L << 60), number, voters, replaced);
    }

    Register register() {
        long lastVersion = random.nextLong(1L << 60);
        TreeMap<Bytes, AtomicEntry> entries = new TreeMap<>();
        TreeMap<Bytes, LockEntry> locks = new TreeMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            entries.put(bytes(1, 30), new AtomicEntry(version(lastVersion), bytes(0, 200), bytes(0, 20)));
            locks.put(bytes(1, 30), new LockEntry(version(lastVersion), random.nextLong(Operation.MIN_TTL_MILLIS, Operation.MAX_TTL_MILLIS),
                    version(lastVersion), bytes(0, 20)));
        }
        List<Change> recent = new ArrayList<>();
        long changes = random.nextInt(1_000);
        for (int i = random.nextInt(Register.REMEMBERED); i > 0; i--) {
            changes += 1 + random.nextInt(3);
            recent.add(new Change(changes, ballot()));
        }
        return new Register(changes, recent, lastVersion, entries, locks);
    }

    private long version(long lastVersion) {
        return random.nextLong(lastVersion + 1);
    }

    private Bytes bytes(int least, int most) {
        byte[] bytes = new byte[random.nextInt(least, most)];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}

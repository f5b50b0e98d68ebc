package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.DotScan;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.TypedCopies;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.sim.EventSchedule;
import io.grapevine.types.SetValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The replication of a few nodes, on a network that loses, repeats and reorders datagrams. No node hears the digest of another one, so there are no exchanges: what
 * deltas do not bring never arrives. {@link #withExchanges} changes that.
 */
final class DeltaNetwork {

    private static final int KEYS = 3;
    private static final long MAX_BATCH_DELAY_NANOS = 300 * Side.MILLI;

    /** One end of a stream. Frames arrive in their order. */
    private static final class End {
        final Member at;
        final long stream;
        @Nullable End other;
        long arrivedNanos;
        boolean closed;

        End(Member at, long stream) {
            this.at = at;
            this.stream = stream;
        }
    }

    private final class Member {
        final Side side;
        final Replication replication;
        final Map<Long, End> streams = new HashMap<>();
        /** How many commands this node has seen, of those of {@link #runCommands}. */
        private int seenCommands;
        private long opened = -1;
        private long accepted;
        private boolean hasEnded;

        Member(int number, int size) {
            side = new Side(number);
            side.map.setCopyReader(TypedCopies.READER);
            side.map.keepExpired(15 * Side.SECOND);
            replication = new Replication(side.settings, side.map, side.random, () -> opened += 2, now());
            replication.setBatchReaders(peer -> true);
            replication.connect(now());
            replication.setMemberCount(now(), size);
        }
    }

    private final SplittableRandom random;
    private final double loss;
    private final List<Member> members;
    private final EventSchedule events = new EventSchedule();
    private final List<String> log = new ArrayList<>();
    /** What the first node has shown after each of its commands. */
    private final List<List<String>> states = new ArrayList<>();

    private boolean hasExchanges;

    DeltaNetwork(long seed, int size, double loss) {
        random = new SplittableRandom(seed);
        events.skipTo(Side.NOW.nanos());
        this.loss = loss;
        members = IntStream.rangeClosed(1, size).mapToObj(number -> new Member(number, size)).toList();
        for (Member member : members) {
            for (Member other : members) {
                if (member != other) {
                    member.replication.onPeer(now(), other.side.peer);
                }
            }
        }
    }

    /** Nodes hear the digests of the others. Batches are slow, as on a busy machine, so that exchanges can overtake them. */
    DeltaNetwork withExchanges() {
        hasExchanges = true;
        members.forEach(member -> member.replication.onSeeds(true, false, null));
        return this;
    }

    /** The first node crashes. What it has sent still arrives. */
    void endFirst() {
        Member first = members.get(0);
        first.hasEnded = true;
        members.stream().skip(1).forEach(member -> member.replication.onPeerGone(first.side.origin));
    }

    /** Each of the other nodes shows what the first one has shown between two commands. */
    void checkWholeCommands() {
        members.forEach(this::checkState);
    }

    private Now now() {
        return new Now(events.nanos(), Side.NOW.wallMillis() + (events.nanos() - Side.NOW.nanos()) / Side.MILLI);
    }

    // ---- clients

    /** Makes so many random writes, with pauses in between. Each key is written on one node, which changes from call to call. */
    void write(int count) {
        int turn = random.nextInt(members.size());
        for (int i = 0; i < count; i++) {
            int number = random.nextInt(KEYS);
            Member member = members.get((number + turn) % members.size());
            Key key = member.side.key("k" + number);
            write(member, key);
            send(member);
            run(random.nextInt(4) == 0 ? random.nextLong(20 * Side.MILLI) : random.nextLong(Side.MILLI));
        }
    }

    /** Runs so many commands on the first node, which alone writes. Each changes some keys, and other nodes must never have a part of it, nor go back. */
    void runCommands(int count) {
        Member member = members.get(0);
        if (states.isEmpty()) {
            states.add(state(member));
        }
        for (int i = 0; i < count; i++) {
            note("command " + states.size() + " begins");
            member.replication.setTogether(now(), true);
            for (int writes = 1 + random.nextInt(4); writes > 0; writes--) {
                write(member, member.side.key("k" + random.nextInt(KEYS)));
            }
            member.replication.setTogether(now(), false);
            states.add(state(member));
            send(member);
            if (random.nextInt(40) == 0) {
                breakConnections(member);
            }
            run(random.nextInt(4) == 0 ? random.nextLong(20 * Side.MILLI) : random.nextLong(Side.MILLI));
        }
    }

    private void breakConnections(Member member) {
        for (End mine : List.copyOf(member.streams.values())) {
            End theirs = mine.other;
            if (!mine.closed && theirs != null) {
                note("the connection to " + theirs.at.side.peer.name() + " breaks");
                mine.closed = true;
                theirs.closed = true;
                mine.at.replication.onStreamClosed(now(), mine.stream);
                theirs.at.replication.onStreamClosed(now(), theirs.stream);
            }
        }
    }

    private List<String> state(Member member) {
        List<String> state = new ArrayList<>();
        for (int number = 0; number < KEYS; number++) {
            List<Entry> copies = member.side.map.siblings(member.side.key("k" + number), now().nanos());
            if (copies.isEmpty()) {
                state.add("nothing");
            } else if (TypedCopies.isOfType(copies.get(0), TypedValue.Type.SET)) {
                state.add(((SetValue) TypedCopies.merge(copies)).encode().length + " " + copies.get(0).dot());
            } else {
                state.add(copies.get(0).dot().toString());
            }
        }
        return state;
    }

    /** Without exchanges, a node has whole commands at every moment. */
    private void checkCommands(Member member) {
        if (!hasExchanges) {
            checkState(member);
        }
    }

    private void checkState(Member member) {
        if (states.isEmpty() || member == members.get(0)) {
            return;
        }
        List<String> state = state(member);
        for (int i = member.seenCommands; i < states.size(); i++) {
            if (states.get(i).equals(state)) {
                member.seenCommands = i;
                return;
            }
        }
        throw new AssertionError(member.side.peer.name() + " shows " + state + ", which is no state after command " + member.seenCommands + "\n" + log());
    }

    private void write(Member member, Key key) {
        int dice = random.nextInt(100);
        if (dice < 30) {
            int bytes = List.of(10, 600, 3_000).get(random.nextInt(3));
            done(member, "puts " + bytes + " bytes", key, member.side.map.put(now(), key, "", randomBytes(bytes), VersionedEntry.FOREVER));
        } else if (dice < 70) {
            change(member, key);
        } else if (dice < 90) {
            done(member, "removes", key, member.side.map.remove(now(), key));
        } else {
            Entry shown = member.side.map.peek(key, now().nanos());
            if (shown != null) {
                note(member, "touches", key);
                member.replication.onTouched(now(), member.side.map.touch(now(), shown, (100 + random.nextInt(100)) * Side.SECOND));
            }
        }
    }

    /** Changes a set, or begins one. */
    private void change(Member member, Key key) {
        List<Entry> copies = member.side.map.siblings(key, now().nanos());
        boolean isSet = !copies.isEmpty() && copies.stream().allMatch(copy -> TypedCopies.isOfType(copy, TypedValue.Type.SET));
        SetValue before = isSet ? (SetValue) TypedCopies.merge(copies) : SetValue.EMPTY;
        Write write = TypedCopies.beginWrite(member.side.map, now(), copies, before);
        int from = random.nextInt(50);
        int count = List.of(1, 10, 150, 400).get(random.nextInt(4));
        SetValue after = before;
        if (random.nextInt(3) == 0) {
            for (int i = from; i < from + count; i++) {
                after = after.remove(write, element(i));
            }
        } else {
            after = after.addAll(write, IntStream.range(from, from + count).mapToObj(DeltaNetwork::element).toList());
        }
        char type = after.isEmpty() ? 'S' : 's';
        done(member, "changes " + count + " elements to " + after.size(), key, after.isLarge()
                ? member.side.map.putTyped(now(), key, type, after, VersionedEntry.FOREVER, true)
                : member.side.map.putTyped(now(), key, type, after.encode(), VersionedEntry.FOREVER, true));
    }

    private static byte[] element(int number) {
        return ("element number " + number).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private void done(Member member, String what, Key key, @Nullable MapChange change) {
        if (change != null) {
            note(member, what + " -> " + (change.entry() == null ? "nothing" : name(change.entry().dot())) + " kills " + names(change.kills()), key);
            member.replication.onOwnWrite(now(), change);
        }
    }

    private void note(Member member, String what, Key key) {
        note(member.side.peer.name() + " " + what + " of " + new String(key.bytes(), StandardCharsets.UTF_8));
    }

    private void note(String what) {
        log.add((events.nanos() - Side.NOW.nanos()) / 1_000 + " us: " + what);
    }

    private String name(Dot dot) {
        return members.stream().filter(member -> member.side.origin.equals(dot.origin())).findFirst().map(member -> member.side.peer.name()).orElse("?") + "-" + dot.number();
    }

    private List<String> names(List<Dot> dots) {
        return dots.stream().map(this::name).toList();
    }

    // ---- the network

    private long latency() {
        return 50_000 + random.nextLong(random.nextInt(5) == 0 ? 5 * Side.MILLI : Side.MILLI / 4);
    }

    private long latency(ReplicationMessage message) {
        return latency() + (hasExchanges && message instanceof ReplicationMessage.Batch ? random.nextLong(MAX_BATCH_DELAY_NANOS) : 0);
    }

    /** Advances the time, and runs everything that is due. */
    void run(long duration) {
        long end = events.nanos() + duration;
        while (true) {
            // The earliest of what the nodes wait for, and of what is on its way.
            long wakeup = members.stream().mapToLong(member -> member.replication.nextWakeupNanos()).min().orElseThrow();
            if (events.step(Math.min(wakeup, end))) {
                continue;
            }
            if (wakeup > end) {
                events.skipTo(end);
                return;
            }
            events.skipTo(Math.max(events.nanos(), wakeup) + 1_000);
            for (Member member : members) {
                if (member.replication.nextWakeupNanos() <= events.nanos()) {
                    member.replication.onWakeup(now());
                    send(member);
                }
            }
        }
    }

    private void send(Member from) {
        for (StreamOutput next = from.replication.pollStream(now()); next != null; next = from.replication.pollStream(now())) {
            if (!from.hasEnded) {
                carryOut(from, next);
            }
        }
        for (AddressedMessage<ReplicationMessage> next = from.replication.pollOutgoing(now()); next != null; next = from.replication.pollOutgoing(now())) {
            ReplicationMessage message = next.message();
            Member to = member(next);
            if (from.hasEnded || message instanceof Gossip && !hasExchanges) {
                continue;
            }
            boolean lost = random.nextDouble() < loss;
            note((lost ? "LOST " : "") + from.side.peer.name() + " to " + to.side.peer.name() + ": " + describe(message));
            for (int copies = lost ? 0 : random.nextInt(20) == 0 ? 2 : 1; copies > 0; copies--) {
                events.in(latency(message), () -> {
                    note(to.side.peer.name() + " gets from " + from.side.peer.name() + ": " + describe(message));
                    to.replication.onMessage(now(), from.side.address, from.side.origin, message);
                    checkCommands(to);
                    send(to);
                });
            }
        }
    }

    private Member member(AddressedMessage<ReplicationMessage> message) {
        return members.stream().filter(member -> member.side.address.equals(message.to())).findFirst().orElseThrow();
    }

    private void carryOut(Member from, StreamOutput output) {
        if (output instanceof StreamOutput.Open open) {
            Member to = members.stream().filter(member -> member.side.address.equals(open.to())).findFirst().orElseThrow();
            End mine = new End(from, open.stream());
            End theirs = new End(to, to.accepted += 2);
            mine.other = theirs;
            theirs.other = mine;
            from.streams.put(mine.stream, mine);
            to.streams.put(theirs.stream, theirs);
            events.in(2 * latency(), () -> writable(mine));
            return;
        }
        End mine = from.streams.get(output.stream());
        End theirs = mine == null ? null : mine.other;
        if (mine == null || theirs == null || mine.closed) {
            return;
        }
        theirs.arrivedNanos = Math.max(theirs.arrivedNanos, events.nanos() + (output instanceof StreamOutput.Send sent ? latency(sent.message()) : latency()));
        if (output instanceof StreamOutput.Send send) {
            events.at(theirs.arrivedNanos, () -> {
                if (!theirs.closed) {
                    note(theirs.at.side.peer.name() + " gets over a stream from " + from.side.peer.name() + ": " + describe(send.message()));
                    theirs.at.replication.onStreamMessage(now(), theirs.stream, from.side.origin, send.message());
                    checkCommands(theirs.at);
                    send(theirs.at);
                }
                writable(mine);
            });
        } else {
            mine.closed = true;
            events.at(theirs.arrivedNanos, () -> {
                if (!theirs.closed) {
                    theirs.closed = true;
                    theirs.at.replication.onStreamClosed(now(), theirs.stream);
                    send(theirs.at);
                }
            });
        }
    }

    private void writable(End end) {
        if (!end.closed) {
            end.at.replication.onStreamWritable(now(), end.stream);
            send(end.at);
        }
    }

    // ---- what is there

    boolean isEqual() {
        return members.stream().allMatch(member -> member.side.map.digest() == members.get(0).side.map.digest());
    }

    /** Which entries each node holds that not all others hold as well. */
    Map<String, Set<String>> held() {
        Map<String, Set<String>> held = new TreeMap<>();
        for (Member member : members) {
            Set<String> dots = new TreeSet<>();
            DotScan scan = member.side.map.scanByDot();
            while (scan.next(100, entry -> dots.add(new String(entry.shownKeyBytes(), StandardCharsets.UTF_8) + " " + name(entry.dot()) + (entry.touch() == 0 ? "" : " touched at " + entry.touch())))) {
                continue;
            }
            held.put(member.side.peer.name(), dots);
        }
        Set<String> everywhere = new TreeSet<>(held.values().iterator().next());
        held.values().forEach(everywhere::retainAll);
        held.values().forEach(dots -> dots.removeAll(everywhere));
        held.values().removeIf(Set::isEmpty);
        return held;
    }

    /** Which dots each node has not heard of, and others have. */
    Map<String, Set<String>> unknown() {
        Map<String, Set<String>> unknown = new TreeMap<>();
        for (Member member : members) {
            Set<String> dots = new TreeSet<>();
            for (Member of : members) {
                for (long number = 1; number <= of.side.map.dots().highest(of.side.origin); number++) {
                    Dot dot = new Dot(of.side.origin, number);
                    if (member.side.map.dots().state(dot) == OrMap.State.UNKNOWN) {
                        dots.add(name(dot));
                    }
                }
            }
            unknown.put(member.side.peer.name(), dots);
        }
        unknown.values().removeIf(Set::isEmpty);
        return unknown;
    }

    /** All that has happened. */
    String log() {
        return String.join("\n", log);
    }

    private String describe(ReplicationMessage message) {
        String text = message instanceof ReplicationMessage.Batch batch ? "batch " + batch.number() + " " + batch.items().stream().map(this::describe).toList()
                : message instanceof ReplicationMessage.Delta delta ? delta.sequence() + " " + delta.items().stream().map(this::describe).toList() : message.toString();
        for (Member member : members) {
            text = text.replace(member.side.origin.toString(), member.side.peer.name());
        }
        return text.length() > 600 ? text.substring(0, 600) : text;
    }

    private String describe(ReplicationMessage.Item item) {
        if (item instanceof ReplicationMessage.Write write) {
            return "Write " + name(write.version().dot()) + " kills " + names(write.kills());
        } else if (item instanceof ReplicationMessage.Edit edit) {
            return "Edit " + name(edit.dot()) + " of " + name(edit.old()) + " kills " + names(edit.kills());
        } else if (item instanceof ReplicationMessage.Patch patch) {
            return "Patch " + name(patch.dot()) + " of " + name(patch.old()) + " kills " + names(patch.kills());
        } else if (item instanceof ReplicationMessage.Announcement announcement) {
            return "Announcement " + name(announcement.dot()) + " kills " + names(announcement.kills());
        } else if (item instanceof ReplicationMessage.Deaths deaths) {
            return "Deaths " + names(deaths.dots());
        }
        return item.toString();
    }
}

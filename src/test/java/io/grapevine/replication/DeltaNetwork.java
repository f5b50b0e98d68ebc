package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.DotScan;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.TypedCopies;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.common.StreamOutput;
import io.grapevine.store.block.Key;
import io.grapevine.tools.sim.EventSchedule;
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
 * deltas do not bring never arrives.
 */
final class DeltaNetwork {

    private static final int KEYS = 3;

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
        private long opened = -1;
        private long accepted;

        Member(int number) {
            side = new Side(number);
            side.map.typed().setReader(TypedCopies.READER);
            replication = new Replication(side.settings, side.map, side.random, () -> opened += 2, now());
            replication.connect(now());
        }
    }

    private final SplittableRandom random;
    private final double loss;
    private final List<Member> members;
    private final EventSchedule events = new EventSchedule();
    private final List<String> log = new ArrayList<>();

    DeltaNetwork(long seed, int size, double loss) {
        random = new SplittableRandom(seed);
        events.skipTo(Side.NOW.nanos());
        this.loss = loss;
        members = IntStream.rangeClosed(1, size).mapToObj(Member::new).toList();
        for (Member member : members) {
            for (Member other : members) {
                if (member != other) {
                    member.replication.onPeer(now(), other.side.peer);
                }
            }
        }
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
                member.replication.writes().onTouched(now(), member.side.map.touch(now(), shown, (100 + random.nextInt(100)) * Side.SECOND));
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
                ? member.side.map.typed().put(now(), key, type, after, VersionedEntry.FOREVER, true)
                : member.side.map.typed().put(now(), key, type, after.encode(), VersionedEntry.FOREVER, true));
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
            member.replication.writes().onOwnWrite(now(), change);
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
        for (StreamOutput next = from.replication.pollStream(); next != null; next = from.replication.pollStream()) {
            carryOut(from, next);
        }
        for (AddressedMessage<ReplicationMessage> next = from.replication.pollOutgoing(now()); next != null; next = from.replication.pollOutgoing(now())) {
            ReplicationMessage message = next.message();
            Member to = member(next);
            if (message instanceof Gossip) {
                continue;
            }
            boolean lost = random.nextDouble() < loss;
            note((lost ? "LOST " : "") + from.side.peer.name() + " to " + to.side.peer.name() + ": " + describe(message));
            for (int copies = lost ? 0 : random.nextInt(20) == 0 ? 2 : 1; copies > 0; copies--) {
                events.in(latency(), () -> {
                    note(to.side.peer.name() + " gets from " + from.side.peer.name() + ": " + describe(message));
                    to.replication.onMessage(now(), from.side.address, from.side.origin, message);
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
        theirs.arrivedNanos = Math.max(theirs.arrivedNanos, events.nanos() + latency());
        if (output instanceof StreamOutput.Send send) {
            events.at(theirs.arrivedNanos, () -> {
                if (!theirs.closed) {
                    note(theirs.at.side.peer.name() + " gets over a stream from " + from.side.peer.name() + ": " + describe(send.message()));
                    theirs.at.replication.streams().onMessage(now(), theirs.stream, from.side.origin, send.message());
                    send(theirs.at);
                }
                writable(mine);
            });
        } else {
            mine.closed = true;
            events.at(theirs.arrivedNanos, () -> {
                if (!theirs.closed) {
                    theirs.closed = true;
                    theirs.at.replication.streams().onClosed(now(), theirs.stream);
                    send(theirs.at);
                }
            });
        }
    }

    private void writable(End end) {
        if (!end.closed) {
            end.at.replication.streams().onWritable(now(), end.stream);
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
            DotScan scan = member.side.map.scans().byDot();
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
        String text = message instanceof ReplicationMessage.Delta delta ? delta.sequence() + " " + delta.items().stream().map(this::describe).toList() : message.toString();
        for (Member member : members) {
            text = text.replace(member.side.origin.toString(), member.side.peer.name());
        }
        return text.length() > 600 ? text.substring(0, 600) : text;
    }

    private String describe(ReplicationMessage.Item item) {
        return switch (item) {
            case ReplicationMessage.Write write ->
                "Write " + name(write.version().dot()) + " kills " + names(write.kills());
            case ReplicationMessage.Edit edit ->
                "Edit " + name(edit.dot()) + " of " + name(edit.old()) + " kills " + names(edit.kills());
            case ReplicationMessage.Patch patch ->
                "Patch " + name(patch.dot()) + " of " + name(patch.old()) + " kills " + names(patch.kills());
            case ReplicationMessage.Announcement announcement ->
                "Announcement " + name(announcement.dot()) + " kills " + names(announcement.kills());
            case ReplicationMessage.Deaths deaths -> "Deaths " + names(deaths.dots());
            default -> item.toString();
        };
    }
}

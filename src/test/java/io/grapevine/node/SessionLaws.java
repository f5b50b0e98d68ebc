package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.Session;
import io.grapevine.store.block.Key;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that no node shows a session anything older than it has written or seen, in {@code -Dgrapevine.sessions.seeds} clusters. */
final class SessionLaws {

    private static final int SEEDS = Integer.getInteger("grapevine.sessions.seeds", 7);
    private static final long[] FAILED_ONCE = {11, 27, 41, 57, 58, 109, 218, 296};
    private static final int KEYS = 4;
    private static final long PATIENCE = SECOND;

    private long running;
    private SimulatedCluster cluster = new SimulatedCluster(1);

    private static Key key(Node node, int key) {
        return node.map().key(("key-" + key).getBytes(StandardCharsets.UTF_8));
    }

    /** A request that a node may still have to answer. */
    private final class Request {
        private final Member at;
        private final int key;
        private final SessionCheck check;
        private final long untilNanos = cluster.nanos() + PATIENCE;

        Request(Member at, Session session, int key) {
            this.at = at;
            this.key = key;
            this.check = at.node().check(cluster.now(), session, key(at.node(), key));
        }
    }

    /** A client, and what it knows without the help of the product. */
    private final class Client {
        private final SplittableRandom random;
        private Session session = Session.EMPTY;
        /** The entries that had ended on a node that answered, for each key: no node may show them any more. */
        private final Map<Integer, Set<Dot>> ended = new HashMap<>();
        private final Map<Integer, Dot> live = new HashMap<>();
        private @Nullable Request request;
        private int answered;
        private int refused;

        Client(SplittableRandom random) {
            this.random = random;
        }

        void act(Map<Integer, List<Dot>> written) {
            Request running = request;
            if (running == null || !cluster.members.contains(running.at)) {
                running = new Request(cluster.members.get(random.nextInt(cluster.members.size())), session, random.nextInt(KEYS));
                request = running;
            }
            Request asked = running;
            asked.at.input((node, now) -> tryRun(asked, node, now, written.computeIfAbsent(asked.key, any -> new ArrayList<>())));
        }

        private void tryRun(Request asked, Node node, Now now, List<Dot> written) {
            if (request != asked) {
                // The process was paused, and has answered this request already.
                return;
            }
            if (asked.check.isFresh(now)) {
                verify(node, asked.key);
                operate(node, now, asked.key, written);
                session = asked.check.after(now, key(node, asked.key));
                remember(node, asked.key, written);
                answered++;
            } else if (cluster.nanos() - asked.untilNanos < 0) {
                return;
            } else if (++refused % 20 == 0) {
                // A write may be lost with its node. The client gives up its session then.
                session = Session.EMPTY;
                ended.clear();
                live.clear();
            }
            asked.check.end();
            request = null;
        }

        private void operate(Node node, Now now, int key, List<Dot> written) {
            double which = random.nextDouble();
            if (which < 0.3) {
                byte[] value = {1};
                written.add(requireNonNull(node.writes().put(now, key(node, key), "", value, VersionedEntry.FOREVER).entry()).dot());
            } else if (which < 0.5) {
                node.writes().remove(now, key(node, key));
            }
        }

        private void verify(Node node, int key) {
            Entry shown = node.map().live(key(node, key));
            Dot before = live.get(key);
            if (shown != null) {
                assertThat(ended.getOrDefault(key, Set.of())).as("%s shows what had ended for the client, seed %s", node.name(), running).doesNotContain(shown.dot());
            } else if (before != null) {
                assertThat(node.map().dots().state(before)).as("%s does not show what the client has seen, seed %s", node.name(), running).isNotEqualTo(OrMap.State.UNKNOWN);
            }
        }

        private void remember(Node node, int key, List<Dot> written) {
            Entry shown = node.map().live(key(node, key));
            if (shown == null) {
                live.remove(key);
            } else {
                live.put(key, shown.dot());
            }
            for (Dot dot : written) {
                if (node.map().dots().state(dot) == OrMap.State.DEAD) {
                    ended.computeIfAbsent(key, any -> new HashSet<>()).add(dot);
                }
            }
        }
    }

    @Slow
    @Test
    void sessionsThatHopBetweenNodesNeverSeeAnythingOlder() {
        LongStream.concat(LongStream.rangeClosed(1, SEEDS), LongStream.of(FAILED_ONCE)).forEach(this::hop);
    }

    private void hop(long seed) {
        running = seed;
        SplittableRandom random = new SplittableRandom(seed);
        cluster = new SimulatedCluster(seed);
        // With leases, the nodes would be so current that a session has little left to do.
        cluster.syncWrites = false;
        cluster.wallOffsetMillis = name -> name.hashCode() % 40;
        cluster.start(3 + (int) (seed % 3));
        cluster.await("ready", 60 * SECOND, cluster::allReady);
        cluster.loss = seed % 2 * 0.2;
        cluster.maxDelay = 5 * MILLI;
        Map<Integer, List<Dot>> written = new HashMap<>();
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(new Client(random.split()));
        }
        for (int step = 0; step < 6_000; step++) {
            if (step % 2_000 == 1_999) {
                restart(cluster.members.get(random.nextInt(cluster.members.size())));
            }
            if (step % 1_100 == 700) {
                cluster.members.get(random.nextInt(cluster.members.size())).pause(SECOND / 4 + random.nextLong(2 * SECOND));
            }
            if (step % 500 == 0) {
                Member cutOff = cluster.members.get(random.nextInt(cluster.members.size()));
                Member from = cluster.members.get(random.nextInt(cluster.members.size()));
                boolean all = random.nextBoolean();
                boolean none = random.nextInt(3) == 0;
                cluster.open = (one, other) -> none || one != cutOff && other != cutOff || !all && one != from && other != from;
            }
            clients.get(step % clients.size()).act(written);
            cluster.run(MILLI / 4 + random.nextLong(MILLI));
        }
        int answered = clients.stream().mapToInt(client -> client.answered).sum();
        assertThat(answered).as("answered in spite of the faults, seed %s", seed).isGreaterThan(100);
    }

    /** Nothing is lost with the process: what only one node knew is no guarantee of sessions. */
    private void restart(Member member) {
        cluster.open = (one, other) -> true;
        cluster.await("equal", 60 * SECOND, cluster::equal);
        member.crash();
        cluster.restart(member);
    }

    private List<Member> formed(int count) {
        List<Member> members = cluster.start(count);
        cluster.await("ready", 60 * SECOND, () -> cluster.allReady() && cluster.equal());
        return members;
    }

    /** Runs an operation of a session, and returns the session afterwards. Fails if the node does not answer in time. */
    private Session act(Member member, Session session, BiConsumer<Node, Now> operation) {
        List<Session> after = new ArrayList<>();
        SessionCheck check = member.node().check(cluster.now(), session, key(member.node(), 0));
        cluster.await("it answers", PATIENCE, () -> {
            member.input((node, now) -> {
                if (check.isFresh(now)) {
                    operation.accept(node, now);
                    after.add(check.after(now, key(node, 0)));
                    check.end();
                }
            });
            return !after.isEmpty();
        });
        return after.get(0);
    }

    private boolean isFresh(Member member, Session session) {
        boolean[] fresh = new boolean[1];
        member.input((node, now) -> {
            SessionCheck check = node.check(now, session, key(node, 0));
            fresh[0] = check.isFresh(now);
            check.end();
        });
        return fresh[0];
    }

    /** The node hears of the removal, and not that the removed entry had replaced the one that it shows. */
    @Test
    void aRemoveIsNotFollowedByAnOlderEntryThatANodeStillShows() {
        List<Member> members = formed(3);
        // A node that asks for a lease would catch up before the session makes it.
        cluster.syncWrites = false;
        cluster.run(5 * SECOND);
        Member writer = members.get(0);
        Member remover = members.get(1);
        Member behind = members.get(2);
        writer.put("key-0", "old");
        cluster.await("all have it", SECOND, cluster::equal);
        cluster.open = (from, to) -> !(from == writer && to == behind);
        writer.put("key-0", "new");
        cluster.await("it arrives", SECOND, () -> "new".equals(remover.value("key-0")));
        Session session = act(remover, Session.EMPTY, (node, now) -> node.writes().remove(now, key(node, 0)));
        Dot removed = session.keys().get(0).dot();
        cluster.await("the removal arrives", SECOND, () -> behind.node().map().dots().state(removed) == OrMap.State.DEAD);
        assertThat(behind.value("key-0")).as("what a plain read gets").isEqualTo("old");
        for (int i = 0; i < 5; i++) {
            assertThat(isFresh(behind, session)).isFalse();
            cluster.run(MILLI / 2);
        }
        act(behind, session, (node, now) -> assertThat(node.map().live(key(node, 0))).isNull());
    }

    @Test
    void aRemovalThatArrivesWithoutItsEntryCountsForTheSession() {
        List<Member> members = formed(3);
        cluster.syncWrites = false;
        cluster.run(5 * SECOND);
        Member writer = members.get(0);
        Member remover = members.get(1);
        Member reader = members.get(2);
        cluster.open = (from, to) -> from != writer || to == remover;
        writer.put("key-0", "removed");
        cluster.await("it arrives", SECOND, () -> remover.value("key-0") != null);
        cluster.open = (from, to) -> from != writer && to != writer;
        Session removal = act(remover, Session.EMPTY, (node, now) -> node.writes().remove(now, key(node, 0)));
        Dot removed = removal.keys().get(0).dot();
        cluster.await("it arrives", SECOND, () -> reader.node().map().dots().state(removed) == OrMap.State.DEAD);

        Session session = act(reader, Session.EMPTY, (node, now) -> assertThat(node.map().live(key(node, 0))).isNull());
        assertThat(writer.value("key-0")).as("what a plain read gets").isEqualTo("removed");
        assertThat(isFresh(writer, session)).isFalse();
    }

    /** The remove had not heard of the put, whose timestamp is lower because of a slow clock. */
    @Test
    void aPutThatSurvivesTheRemoveIsShownThoughItsTimestampIsLower() {
        cluster.wallOffsetMillis = name -> name.equals("n0") ? 5_000 : 0;
        List<Member> members = formed(3);
        Member ahead = members.get(0);
        Member other = members.get(1);
        other.put("key-0", "old");
        cluster.await("all have it", SECOND, cluster::equal);
        cluster.run(SECOND);
        cluster.open = (from, to) -> from != ahead && to != ahead;
        other.put("key-0", "survives");
        cluster.await("it arrives", SECOND, () -> "survives".equals(members.get(2).value("key-0")));
        ahead.put("key-1", "takes a timestamp");
        Session session = act(ahead, Session.EMPTY, (node, now) -> node.writes().remove(now, key(node, 0)));
        cluster.open = (from, to) -> true;
        act(members.get(2), session, (node, now) ->
                assertThat(new String(requireNonNull(node.map().live(key(node, 0))).value(), StandardCharsets.UTF_8)).isEqualTo("survives"));
    }

    @Test
    void aSessionThatSawAnEntryExpireIsServedAfterARenewalHasBroughtItBack() {
        List<Member> members = formed(3);
        Member isolated = members.get(0);
        Session written = act(isolated, Session.EMPTY, (node, now) ->
                node.writes().put(now, key(node, 0), "", new byte[1], 2 * SECOND));
        cluster.await("all have it", SECOND, cluster::equal);
        cluster.open = (from, to) -> from != isolated && to != isolated;
        members.get(1).input((node, now) ->
                node.writes().touch(now, requireNonNull(node.map().live(key(node, 0))), 100 * SECOND));
        cluster.run(3 * SECOND);
        Session sawExpiry = act(isolated, written, (node, now) -> assertThat(node.map().live(key(node, 0))).isNull());
        cluster.open = (from, to) -> true;
        cluster.run(10 * SECOND);
        for (Member member : members) {
            act(member, sawExpiry, (node, now) -> assertThat(node.map().live(key(node, 0))).isNotNull());
        }
    }

    @Test
    void whatAllMembersHoldFallsOutOfTheSession() {
        List<Member> members = formed(3);
        Session session = act(members.get(0), Session.EMPTY, (node, now) ->
                node.writes().put(now, key(node, 0), "", new byte[1], VersionedEntry.FOREVER));
        assertThat(session.keys()).hasSize(1);
        cluster.run(3 * SECOND);
        Session[] after = new Session[1];
        members.get(1).input((node, now) -> {
            SessionCheck check = node.check(now, session, key(node, 1));
            assertThat(check.isFresh(now)).isTrue();
            after[0] = check.after(now, key(node, 1));
        });
        assertThat(after[0].keys()).isEmpty();
        members.get(2).crash();
        cluster.await("it is dead to the others", 60 * SECOND, () -> members.get(1).events.stream().anyMatch(event -> event.text().contains("dead")));
        cluster.run(3 * SECOND);
        members.get(1).input((node, now) -> {
            SessionCheck check = node.check(now, session, key(node, 1));
            assertThat(check.isFresh(now)).isTrue();
            after[0] = check.after(now, key(node, 1));
        });
        assertThat(after[0].keys()).as("a dead member may only be cut off, and serve clients").hasSize(1);
    }

    /** A token forgets a key by the wall clocks of other nodes, so its own time must not lag behind them. */
    @Test
    void aTokenHasTheTimeOfTheFastestWallClock() {
        cluster.wallOffsetMillis = name -> name.equals("n0") ? 5_000 : 0;
        Member writer = formed(3).get(1);
        for (int step = 0; step < 30; step++) {
            cluster.run(100 * MILLI);
            long[] wallMillis = new long[1];
            Session session = act(writer, Session.EMPTY, (node, now) -> {
                wallMillis[0] = now.wallMillis();
                node.writes().put(now, key(node, 0), "", new byte[1], VersionedEntry.FOREVER);
            });
            assertThat(session.since(wallMillis[0] + 4_990).keys()).hasSize(1);
        }
    }

    @Test
    void aNodeThatHasJustStartedAnswersNoSession() {
        List<Member> members = formed(2);
        members.get(0).put("key-0", "v");
        cluster.open = (from, to) -> members.contains(from) == members.contains(to);
        Member late = cluster.join("late");
        cluster.run(MILLI);
        assertThat(isFresh(late, Session.EMPTY)).isFalse();
    }
}

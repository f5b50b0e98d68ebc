package io.grapevine.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Shows the judge of the change feed a right feed, and the same with one mistake in it. */
final class FeedsCompleteTest {

    private static final TestedNode ONE = new TestedNode("node-1", new TestedNode.Address("node-1", 80, false), null);
    private static final TestedNode TWO = new TestedNode("node-2", new TestedNode.Address("node-2", 80, false), null);
    private static final String KEY = "trial/followed";
    private static final long SECOND = 1_000_000_000;

    private final long past = System.nanoTime() - 60_000_000_000L;
    private final Troubles troubles = new Troubles(0);
    private final FeedsComplete judge = new FeedsComplete(troubles);
    private final Mirror mirror = new Mirror(ONE, "trial/", judge);

    FeedsCompleteTest() {
        judge.onSending(KEY, ONE, 9, past);
        list("a-10", 2);
    }

    private void list(String id, long size) {
        send("", "reset", "", 0);
        send("", "exists", KEY, size);
        send(id, "listed", "", 0);
    }

    private void send(String id, String kind, String key, long size) {
        mirror.onEvent(new FeedEvent(id, kind, key, "v" + size, size), past);
    }

    private List<String> faults() {
        troubles.decide();
        return judge.verdict().texts();
    }

    @Test
    void acceptsWhatTheFeedPromises() {
        // The changes since the beginning of the list follow it.
        send("a-11", "replaced", KEY, 2);
        send("a-15", "replaced", KEY, 3);
        mirror.onDisconnected();
        assertThat(mirror.etags()).isNull();
        send("a-15", "heartbeat", "", 0);
        send("a-16", "created", "trial/other", 1);
        list("b-3", 7);
        judge.onSending("trial/elsewhere", TWO, 9, past);
        send("b-4", "created", "trial/elsewhere", 1);
        send("b-5", "replaced", "trial/elsewhere", 5);
        judge.onGivenUp(KEY);
        send("b-6", "removed", KEY, 0);
        assertThat(mirror.etags()).isEqualTo(Map.of("trial/elsewhere", "v5"));
        assertThat(faults()).isEmpty();
    }

    @Test
    void findsAMissingChangeAfterAReconnect() {
        troubles.add(ONE.name(), TWO.name(), past, past);
        mirror.onDisconnected();
        send("a-12", "replaced", KEY, 4);
        assertThat(faults()).singleElement().asString().contains("not the writes between them");
    }

    /** The node loads an old value from its snapshot, and the latest one from a peer. Both events arrive late. */
    @Test
    void expectsOnlyTheWritesSinceTheRestartOfTheNode() {
        String key = "trial/restarted";
        for (int size = 1; size <= 5; size++) {
            judge.onSending(key, ONE, size, past - (size <= 3 ? 30 : 5) * SECOND);
        }
        troubles.add(ONE, past - 20 * SECOND, past - 10 * SECOND);
        send("a-11", "created", key, 1);
        send("a-12", "replaced", key, 3);
        assertThat(faults()).isEmpty();
        send("a-13", "replaced", key, 5);
        assertThat(faults()).singleElement().asString().contains("not the writes between them");
    }

    @Test
    void troubleBeforeAMissingWriteIsNoExcuse() {
        String key = "trial/quiet";
        judge.onSending(key, ONE, 1, past - 30 * SECOND);
        mirror.onEvent(new FeedEvent("a-11", "created", key, "v1", 1), past - 30 * SECOND);
        troubles.add(ONE, past - 20 * SECOND, past - 10 * SECOND);
        judge.onSending(key, ONE, 2, past - 2 * SECOND);
        judge.onSending(key, ONE, 3, past - SECOND);
        send("a-12", "replaced", key, 3);
        assertThat(faults()).singleElement().asString().contains("not the writes between them");
    }

    @Test
    void findsARepeatedChangeAndARestartWithoutAReset() {
        send("a-10", "replaced", KEY, 2);
        send("b-11", "replaced", KEY, 3);
        assertThat(faults()).hasSize(2).allMatch(text -> text.contains("no reset between them"));
    }

    @Test
    void findsInventedChanges() {
        send("a-11", "created", "other/key", 1);
        send("a-12", "replaced", KEY, 10);
        send("a-13", "expired", KEY, 0);
        assertThat(faults()).satisfiesExactly(text -> assertThat(text).contains("a client that follows trial/"),
                text -> assertThat(text).contains("no client has written"),
                text -> assertThat(text).contains("no client has removed it"));
    }

    @Test
    void findsAMirrorThatDiffersFromItsNode() {
        Map<String, String> mirrored = Objects.requireNonNull(mirror.etags());
        judge.onCompared(mirror, KeyPages.difference(mirrored, Map.of(KEY, "v2")));
        assertThat(faults()).isEmpty();
        judge.onCompared(mirror, KeyPages.difference(mirrored, Map.of(KEY, "v3")));
        judge.onCompared(mirror, KeyPages.difference(mirrored, Map.of()));
        judge.onCompared(mirror, KeyPages.difference(mirrored, Map.of(KEY, "v2", "trial/missed", "v1")));
        assertThat(faults()).hasSize(3);
    }
}

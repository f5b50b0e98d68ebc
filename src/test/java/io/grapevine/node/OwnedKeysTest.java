package io.grapevine.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryKind;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.types.SetValue;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who was the writer of some keys, and goes on without knowing that another node is that now, changes nothing. */
final class OwnedKeysTest {

    private final Pair pair = new Pair(1);
    private final Pair.Side old = pair.first;
    private final Pair.Side owner = pair.second;

    @BeforeEach
    void writeBefore() {
        pair.run(3 * Pair.SECOND);
        put(old, "q:kept", "before");
        put(old, "q:removed", "before");
        add(old, "q:set", "before");
        pair.run(Pair.SECOND);
        assertThat(shown(owner, "q:kept")).isEqualTo("before");
        owner.node.setOwnedKeys(address -> new String(address, UTF_8).startsWith("q:"));
    }

    private void put(Pair.Side side, String key, String value) {
        side.node.put(pair.now(), side.key(key), "", value.getBytes(UTF_8), VersionedEntry.FOREVER);
    }

    private void add(Pair.Side side, String key, String element) {
        List<Entry> copies = side.node.map().siblings(side.key(key), pair.now().nanos());
        SetValue before = copies.isEmpty() ? SetValue.EMPTY : (SetValue) TypedCopies.merge(copies);
        SetValue after = before.addAll(side.node.typedWrites().begin(pair.now(), copies, before), List.of(element.getBytes(UTF_8)));
        side.node.typedWrites().put(pair.now(), side.key(key), after, after.encode(), VersionedEntry.FOREVER, true);
    }

    private @Nullable String shown(Pair.Side side, String key) {
        Entry entry = side.node.map().peek(side.key(key), pair.now().nanos());
        return entry == null ? null : new String(entry.value(), UTF_8);
    }

    private long elements(Pair.Side side) {
        List<Entry> copies = side.node.map().siblings(side.key("q:set"), pair.now().nanos());
        return copies.isEmpty() ? 0 : ((SetValue) TypedCopies.merge(copies)).size();
    }

    @Test
    void whatAFormerWriterDoesLateDoesNotCount() {
        put(old, "q:kept", "late");
        put(old, "q:new", "late");
        old.node.remove(pair.now(), old.key("q:removed"));
        add(old, "q:set", "late");
        put(old, "other", "late");
        pair.run(3 * Pair.SECOND);
        checkOwnerPrevails();
        assertThat(shown(owner, "other")).isEqualTo("late");
    }

    /** Otherwise a client would get the replies to commands whose writes have ended. */
    @Test
    void norDoTheRepliesThatItHasKept() {
        String slot = new String(EntryKind.REPLY.key(new byte[] {'s'}), UTF_8);
        owner.node.setOwnedKeys(address -> true);
        put(owner, slot, "withdrawn");
        pair.run(Pair.SECOND);
        put(old, slot, "answered");
        pair.run(3 * Pair.SECOND);
        assertThat(List.of(owner, old)).allSatisfy(side -> assertThat(shown(side, slot)).isEqualTo("withdrawn"));
    }

    /** The two did not hear of each other meanwhile, so an exchange brings the changes. */
    @Test
    void norDoesItAfterACut() {
        put(old, "q:kept", "late");
        put(old, "q:new", "late");
        old.node.remove(pair.now(), old.key("q:removed"));
        add(old, "q:set", "late");
        pair.lose(40);
        pair.run(10 * Pair.SECOND);
        checkOwnerPrevails();
    }

    @Test
    void whatWasMergedWhileTheLeaseHadLapsedIsUndone() {
        BeforeImages images = lapse();
        put(old, "q:kept", "late");
        pair.run(Pair.SECOND);
        put(old, "q:kept", "later");
        put(old, "q:new", "late");
        old.node.remove(pair.now(), old.key("q:removed"));
        add(old, "q:set", "late");
        pair.run(3 * Pair.SECOND);
        assertThat(shown(owner, "q:kept")).isEqualTo("later");
        assertThat(owner.node.restore(pair.now(), images)).isTrue();
        pair.run(3 * Pair.SECOND);
        checkOwnerPrevails();
        assertThat(owner.node.restore(pair.now(), images)).isFalse();
    }

    @Test
    void aRestoredEntryKeepsItsDeadline() {
        owner.node.put(pair.now(), owner.key("q:short"), "", "before".getBytes(UTF_8), 2 * Pair.SECOND);
        owner.node.put(pair.now(), owner.key("q:long"), "", "before".getBytes(UTF_8), 6 * Pair.SECOND);
        pair.run(Pair.SECOND);
        BeforeImages images = lapse();
        put(old, "q:short", "late");
        put(old, "q:long", "late");
        pair.run(2 * Pair.SECOND);
        owner.node.restore(pair.now(), images);
        pair.run(2 * Pair.SECOND);
        assertThat(shown(old, "q:short")).isNull();
        assertThat(shown(old, "q:long")).isEqualTo("before");
        pair.run(2 * Pair.SECOND);
        assertThat(shown(old, "q:long")).isNull();
    }

    @Test
    void tooManyImagesRestoreNothing() {
        BeforeImages images = new BeforeImages();
        byte[] value = new byte[1 << 20];
        for (int i = 0; i <= BeforeImages.MAX_BYTES / value.length + 1; i++) {
            owner.node.put(pair.now(), owner.key("q:" + i), "", value, VersionedEntry.FOREVER);
            images.save(owner.node.map(), ("q:" + i).getBytes(UTF_8), pair.now().nanos());
        }
        assertThat(owner.node.restore(pair.now(), images)).isFalse();
    }

    private BeforeImages lapse() {
        BeforeImages images = new BeforeImages();
        owner.node.setOwnedKeys(address -> {
            images.save(owner.node.map(), address, pair.now().nanos());
            return false;
        });
        return images;
    }

    private void checkOwnerPrevails() {
        for (Pair.Side side : List.of(owner, old)) {
            assertThat(shown(side, "q:kept")).isEqualTo("before");
            assertThat(shown(side, "q:removed")).isEqualTo("before");
            assertThat(shown(side, "q:new")).isNull();
            assertThat(elements(side)).isEqualTo(1);
        }
        assertThat(old.node.map().digest()).isEqualTo(owner.node.map().digest());
    }

    @Test
    void nodesAgreeAfterExpiryAndEviction() {
        old.node.put(pair.now(), old.key("short"), "", new byte[1], Pair.SECOND);
        pair.run(3 * Pair.SECOND);
        Entry entry = old.node.map().peek(old.key("q:kept"), pair.now().nanos());
        assertThat(entry).isNotNull();
        old.node.map().evict(pair.now(), entry);
        pair.run(3 * Pair.SECOND);
        assertThat(old.node.map().digest()).isEqualTo(owner.node.map().digest());
    }
}

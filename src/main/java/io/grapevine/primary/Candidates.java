package io.grapevine.primary;

import io.grapevine.base.KeyedHash;
import io.grapevine.base.Keyring;
import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.link.UnreachableMembers;
import io.grapevine.protocol.MemberRecord;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The members that can be a primary, and who of them comes first. For the control thread of {@link Primaries}. */
final class Candidates {

    private final NodeDriver driver;
    private final KeyedHash hash;
    private final UnreachableMembers unreachable = new UnreachableMembers();
    private boolean isLeaving;

    Candidates(NodeDriver driver, Keyring keyring) {
        this.driver = driver;
        this.hash = KeyedHash.derive(keyring.salt(), "primary");
    }

    List<MemberRecord> living() {
        return driver.call((node, now) -> node.members().living());
    }

    private Origin self() {
        return driver.call((node, now) -> node.members().self().origin());
    }

    boolean isSelf(MemberRecord member) {
        return member.origin().equals(self());
    }

    /** All other members that can be reached, as far as known. */
    List<MemberRecord> others() {
        return living().stream().filter(member -> !isSelf(member) && !isUnreachable(member)).toList();
    }

    /** How this node calls itself as the holder of a lock. */
    String holderName() {
        return driver.name() + " " + self();
    }

    /** Who has called itself so; null if it is not there any more. */
    @Nullable MemberRecord member(String holder) {
        return living().stream().filter(one -> holder.endsWith(" " + one.origin())).findFirst().orElse(null);
    }

    void onUnreachable(MemberRecord member) {
        unreachable.add(member.origin());
    }

    boolean isUnreachable(MemberRecord member) {
        return unreachable.contains(member.origin());
    }

    /** This node will stop, and is none any more. */
    void leave() {
        isLeaving = true;
    }

    /** The first of the ready members by rendezvous hash, so that prefixes are spread over the nodes. */
    @Nullable MemberRecord first(String prefix) {
        List<MemberRecord> ready = inOrder(prefix);
        return ready.isEmpty() ? null : ready.get(0);
    }

    /** Whether this node is one of the first two: the primary, or who takes over from it. */
    boolean isSuccessor(String prefix) {
        return inOrder(prefix).stream().limit(2).anyMatch(this::isSelf);
    }

    /** The ready members by rendezvous hash. */
    private List<MemberRecord> inOrder(String prefix) {
        byte[] text = prefix.getBytes(StandardCharsets.UTF_8);
        Origin self = self();
        boolean isReady = !isLeaving && driver.call((node, now) -> node.readiness(now).ready());
        Map<MemberRecord, Long> scores = new HashMap<>();
        for (MemberRecord member : living()) {
            if (member.origin().equals(self) ? isReady : member.ready() && !isUnreachable(member)) {
                byte[] name = member.name().getBytes(StandardCharsets.UTF_8);
                scores.put(member, hash.hash(hash.hash(text, 0, text.length), hash.hash(name, 0, name.length), 0));
            }
        }
        return scores.keySet().stream().sorted((one, other) -> Long.compareUnsigned(scores.getOrDefault(other, 0L), scores.getOrDefault(one, 0L))).toList();
    }
}

package io.grapevine.primary;

import io.grapevine.driver.NodeDriver;
import java.util.List;

/**
 * Decides what becomes of a change that another node has made to a key with one writer. While this node has the lease, it is a late one of a former primary, and is refused.
 *
 * <p>While the lease has lapsed, it may also be one of the next primary. So it is merged, and what the key had before is saved. If the same lease is renewed, there was no
 * next primary, and {@link RoleSteps} restores those keys before a command runs.
 */
final class Fence {

    private final NodeDriver driver;
    private final Prefixes prefixes;
    private final ReplyCache replies;
    private final List<PrefixState> states;

    Fence(NodeDriver driver, Prefixes prefixes, ReplyCache replies, List<PrefixState> states) {
        this.driver = driver;
        this.prefixes = prefixes;
        this.replies = replies;
        this.states = states;
    }

    /** Another node is about to change a key. Returns whether that is refused. Called under the node's lock. */
    boolean onChange(byte[] address) {
        int ofSlot = replies.prefix(address);
        int prefix = ofSlot == Prefixes.NONE ? prefixes.find(address) : ofSlot;
        if (prefix == Prefixes.NONE || !states.get(prefix).isCompared()) {
            return false;
        }
        PrefixState state = states.get(prefix);
        long nanos = driver.nanos();
        if (state.mayFinish(nanos)) {
            return true;
        }
        state.beforeLapse.save(driver.map(), address, nanos);
        return false;
    }
}

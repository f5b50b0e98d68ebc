package io.grapevine.node.strong;

import io.grapevine.base.CacheFullException;
import io.grapevine.node.Node;
import io.grapevine.node.NodeEvent;
import io.grapevine.node.StrongHooks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.store.block.Key;
import org.jspecify.annotations.Nullable;

/** Attaches strong entries and write staging to a node. For callers that hold the node's lock. */
public final class StrongNode implements StrongHooks {

    private final StrongEntries entries;
    private final NamedVoters voters;

    private @Nullable String unreadyReason;
    private boolean isLoading;
    private Runnable endListener = () -> {};

    private StrongNode(Node node) {
        entries = StrongEntries.attachTo(node.map());
        voters = new NamedVoters(node.settings().voterBits());
    }

    /** To be called once, before anything else uses the node. Returns the node. */
    public static Node attach(Node node) {
        node.attach(
                new StrongNode(node),
                new WriteStaging(node.staging(), node.typedWrites().names()));
        return node;
    }

    /** What was {@linkplain #attach attached} to a node. */
    public static StrongNode of(Node node) {
        return (StrongNode) node.strongHooks();
    }

    /** Sets what {@link #unreadyReason} and {@link #isLoading} return. */
    public void setReadiness(@Nullable String reason, boolean loading) {
        unreadyReason = reason;
        isLoading = loading;
    }

    public void setEndListener(Runnable listener) {
        endListener = listener;
    }

    @Override
    public void checkWrite(Key key) {
        entries.checkWrite(key);
    }

    @Override
    public void checkWrite(byte[] block) {
        entries.checkWrite(block);
    }

    @Override
    public boolean isWritable() {
        return entries.isWritable();
    }

    @Override
    public boolean isUncommitted(Key key) {
        return entries.uncommitted().has(key);
    }

    @Override
    public long writeCount() {
        return entries.writeCount();
    }

    @Override
    public void setCacheBytes(long bytes) {
        entries.setCacheBytes(bytes);
    }

    @Override
    public boolean evictsByReads() {
        return entries.eviction().rule().countsReads();
    }

    @Override
    public long excessBytes() {
        return isWritable() && entries.eviction().isExhausted() ? entries.bytes() - entries.maxBytes() : 0;
    }

    @Override
    public boolean isDiskFull() {
        return isWritable() && entries.isDiskFull();
    }

    @Override
    public @Nullable CacheFullException refusal() {
        return isDiskFull() ? entries.diskRefusal() : excessBytes() > 0 ? entries.memoryRefusal() : null;
    }

    @Override
    public @Nullable NodeEvent checkPeer(MemberRecord peer) {
        return voters.check(peer);
    }

    @Override
    public @Nullable String unreadyReason() {
        return unreadyReason;
    }

    @Override
    public boolean isLoading() {
        return isLoading;
    }

    @Override
    public void onEnd() {
        endListener.run();
    }
}

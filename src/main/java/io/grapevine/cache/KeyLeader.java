package io.grapevine.cache;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryObserver;
import io.grapevine.store.block.Key;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner of {@linkplain KeyOwner#STRONG strong keys}, as the cache sees it: a leader that orders their writes. The
 * defaults are those of a node without strong keys. Thread-safe, unless a method says otherwise.
 */
public interface KeyLeader {

    KeyLeader NONE = new KeyLeader() {};

    /** The part of a {@link PrefixRemoval} that the leader runs. Used under the node's lock. */
    interface Removal {

        /** Whether the scan has to pause. */
        boolean isBusy();

        /** @param deadlineMillis as in {@link io.grapevine.base.WriteAttempt} */
        void remove(byte[] address, long deadlineMillis);

        boolean hasPending();

        long removedCount();

        /** Throws if strong keys may be left. */
        void checkComplete(long totalCount);
    }

    // ---- which keys are strong

    /** Whether a key is strong, or about to be. */
    default boolean has(byte[] address) {
        return false;
    }

    /** Whether a key has a strong prefix that is in force. */
    default boolean isActive(byte[] address) {
        return false;
    }

    /** Whether some of the keys that begin with these bytes are strong, or about to be. */
    default boolean hasAnyWith(int database, byte[] prefix) {
        return false;
    }

    // ---- requests for such keys

    /** Whether a leader is known. Takes no lock. */
    default boolean hasLeader() {
        return false;
    }

    /** Adds to the text of an error why there is no leader, if there is none. It then takes the node's lock. */
    default String withProblem(String error) {
        return error;
    }

    /** Whether this node has acknowledged a write to a strong key that its own copy may still lack. */
    default boolean lacksOwnWrite(byte[] address) {
        return false;
    }

    /**
     * Begins a barrier for reads.
     *
     * @param onEnd called once, under the node's lock and maybe before this method returns, so it only wakes the caller
     */
    default ReadBarrier barrier(Runnable onEnd) {
        throw absent();
    }

    /**
     * Has the leader run a write. If the key turns out to be merged after all, the write runs on this node.
     *
     * @param executor runs all steps but the first one, and completes the result
     */
    default CompletableFuture<WriteResult> write(WriteRouter.Task task, Executor executor) {
        throw absent();
    }

    /** Completes when the members that are in sync show all writes that the leader has confirmed to this node. */
    default CompletableFuture<@Nullable Void> whenShown(Executor executor) {
        throw absent();
    }

    /**
     * Begins to count the members that hold those writes, as {@link AckWait} does.
     *
     * @return ends the wait, and tells the count
     */
    default Supplier<AckResult> awaitAcks(Acks acks, Runnable onReached) {
        throw absent();
    }

    /** Begins to remove the strong keys with a prefix; null if its removal concerns none. */
    default @Nullable Removal removal(int database, byte[] prefix) {
        return null;
    }

    // ---- while this node is the leader, whose commands alone see its uncommitted writes

    /** Whether the calling thread runs a command as the leader. */
    default boolean isRunningCommand() {
        return false;
    }

    /** Whether the running command may write this strong key. For the thread with the node's lock. */
    default boolean isWritable(Key key) {
        return false;
    }

    /** Called before any command looks at a key. */
    default void beforeAccess(Key key) {}

    /** How many keys the map counts that the calling thread may not see yet. For the thread with the node's lock. */
    default long uncommittedKeyCount(int database, boolean onlyExpiring) {
        return 0;
    }

    /** Whether the key of an entry has an uncommitted write. For the thread with the node's lock. */
    default boolean isUncommitted(Entry entry) {
        return false;
    }

    /** Sets who hears of those writes when they are committed. For the thread with the node's lock. */
    default void setCommitObserver(@Nullable EntryObserver observer) {}

    private static IllegalStateException absent() {
        return new IllegalStateException("this node has no strong keys");
    }
}

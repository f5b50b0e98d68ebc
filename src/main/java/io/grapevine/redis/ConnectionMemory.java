package io.grapevine.redis;

import io.grapevine.net.tls.BufferBudget;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.ReplyPostponedException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.UncheckedCommandException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what one connection holds within the {@link BufferBudget}: its incomplete command, its transaction and its unsent replies. For the connection's
 * event loop.
 *
 * <p>A command announces its length, so the connection reads the rest of it when there is memory. The length of a reply is known only when it is written. So
 * a command that has changed nothing is postponed as soon as its reply finds no room, and runs again later. The reply to a write cannot be taken back, and
 * is only counted; such a command asks beforehand for as much as it took the last time ({@link LongReplies}), and waits if the budget is exhausted.
 */
final class ConnectionMemory implements Reply.Meter {

    /** How long a client that holds memory may neither send nor read while the budget is exhausted. */
    private static final long EXHAUSTED_STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BufferBudget budget = BufferBudget.ofProcess();
    private final BufferBudget.Lease lease;
    private final Client client;
    private final Reply reply;
    private final LongReplies longReplies;
    /** Any single value can be read. The margin lets commands that count their own replies say more precisely what is too long. */
    private final long maxReplyBytes;
    /** What the connection held when its last turn ended. */
    private long heldBytes;
    /** The command that is running; null between commands. */
    private @Nullable Command running;
    /** The size of the shared reply, and the client's count of side effects, when that command began. */
    private long replyStart;
    private int sideEffectsBefore;
    /** Whether the length of its reply goes to {@link LongReplies}, and by which signature. */
    private boolean isRemembered;
    private int signature;
    /** How much memory the reply to the next command is going to need; 0 unless that command was postponed. */
    private long postponedBytes;
    /** Whether that is only a guess, for a command that has not begun because the budget was exhausted. */
    private boolean awaitsRelief;
    private boolean isHandedOver;
    private boolean waiting;
    private long waitingSinceNanos;
    /** How many bytes had been transferred in both directions when the client was last seen to make progress, and when that was. */
    private long transferredBytes;
    private long progressNanos = System.nanoTime();

    /** @param onGranted called when the connection has waited, and should {@link #settle} again */
    ConnectionMemory(RedisLoop loop, Client client, Runnable onGranted) {
        this.lease = budget.lease(loop.loop(), onGranted);
        this.client = client;
        this.reply = loop.reply();
        this.longReplies = loop.longReplies();
        this.maxReplyBytes = (long) Math.max(Reply.MAX_BYTES, loop.cache().maxValueBytes()) + Reply.MAX_BYTES / 32;
    }

    boolean isTight() {
        return budget.isTight();
    }

    // ---- commands

    /** Called when the connection gets the shared reply. While there is much room, short replies are only counted when the turn ends. */
    void beginTurn(boolean isTight) {
        replyStart = 0;
        reply.setMeter(this, isTight ? BufferBudget.FREE_BYTES : Integer.MAX_VALUE);
    }

    /** Called before a command runs. Returns false if it is postponed. */
    boolean begin(@Nullable Command command, Request request) {
        isRemembered = false;
        if (isHandedOver && postponedBytes == 0 && budget.isTight() && mustWaitToCollect()) {
            return false;
        }
        if (command != null && budget.isTight() && mayNeedMemoryAfterWriting(command)) {
            signature = LongReplies.signature(client, command, request);
            isRemembered = true;
            if (postponedBytes == 0 && mustWaitBeforeWriting()) {
                return false;
            }
        }
        running = command;
        replyStart = reply.size();
        sideEffectsBefore = client.sideEffectCount();
        postponedBytes = 0;
        awaitsRelief = false;
        return true;
    }

    /** A client without a socket takes no reply before the last one, so even short replies add up. */
    private boolean mustWaitToCollect() {
        long bytes = heldBytes + reply.size();
        if (bytes > BufferBudget.FREE_BYTES && !lease.tryGrow(bytes + BufferBudget.FREE_BYTES)) {
            postponedBytes = BufferBudget.FREE_BYTES;
        }
        return postponedBytes > 0;
    }

    private boolean mustWaitBeforeWriting() {
        long expectedBytes = longReplies.expectedBytes(signature);
        if (expectedBytes > BufferBudget.FREE_BYTES && !lease.tryGrow(heldBytes + reply.size() + expectedBytes)) {
            postponedBytes = expectedBytes;
        } else if (budget.isExhausted()) {
            postponedBytes = budget.maxBytes() / 8;
            awaitsRelief = true;
        }
        return postponedBytes > 0;
    }

    private boolean mayNeedMemoryAfterWriting(Command command) {
        return command.isExec() || client.transaction() == null && (command.writesAndReturnsValues() || command.runsScript());
    }

    /** Called when the command has run, or was suspended or postponed. */
    void end() {
        if (isRemembered) {
            longReplies.onReply(signature, reply.size() - replyStart);
        }
        running = null;
    }

    @Override
    public void onGrowth(long bytes) {
        // A transaction whose replies are too long together has still to write its errors.
        if (bytes - replyStart > maxReplyBytes && bytes - reply.start() > 2 * BufferBudget.FREE_BYTES
                && (client.isReading() || canRunAgain())) {
            throw new UncheckedCommandException("ERR the reply is too long; allowed: " + Reply.MAX_BYTES + " bytes. Read less at once");
        }
        if (lease.tryGrow(heldBytes + bytes)) {
            return;
        }
        if (bytes - replyStart > BufferBudget.FREE_BYTES && canRunAgain()) {
            // Twice as much each time, so that all attempts together take no more than twice as long as the last one.
            postponedBytes = 2 * (bytes - replyStart);
            throw new ReplyPostponedException();
        }
        lease.hold(heldBytes + bytes);
    }

    private boolean canRunAgain() {
        return running != null && running.hasNoSideEffects() && client.sideEffectCount() == sideEffectsBefore;
    }

    /** Takes back what the postponed command has written. */
    void onPostponed() {
        reply.truncate(replyStart);
    }

    // ---- between turns

    /**
     * Reports what the connection holds, and asks for what it needs to go on. Returns false if it has to wait.
     *
     * @param missingBytes what it needs to read the rest of a command
     * @param canGoOn false if it waits for something else, and so needs nothing yet
     */
    boolean settle(long nowHeldBytes, long missingBytes, boolean canGoOn) {
        heldBytes = nowHeldBytes;
        if (awaitsRelief && waiting && !budget.isExhausted()) {
            postponedBytes = 0;
        }
        long neededBytes = heldBytes + (canGoOn ? missingBytes + postponedBytes : 0);
        boolean granted = postponedBytes == 0
                ? lease.requestForUpload(heldBytes, neededBytes)
                : lease.request(heldBytes, neededBytes);
        if (!granted && !waiting) {
            waitingSinceNanos = System.nanoTime();
        }
        waiting = !granted;
        return granted;
    }

    boolean isWaiting() {
        return waiting;
    }

    boolean holdsMemory() {
        return lease.isActive();
    }

    /** Ends a wait that has lasted too long. Returns the error for the command, or null if the connection goes on waiting or does not wait. */
    @Nullable String giveUp(long nanos, long timeoutNanos) {
        if (!waiting || nanos - waitingSinceNanos < timeoutNanos) {
            return null;
        }
        waiting = false;
        postponedBytes = 0;
        return "TRYAGAIN " + budget.timeoutReason(TimeUnit.NANOSECONDS.toMillis(timeoutNanos));
    }

    /**
     * Whether the client keeps others from memory that it does not use. Called once a second.
     *
     * @param isItsTurn whether the connection waits for the client to send or to read
     * @param nowTransferredBytes all bytes that were ever received and sent
     */
    boolean isStalled(boolean isItsTurn, long nowTransferredBytes, long nanos, long timeoutNanos) {
        if (!isItsTurn || waiting || !lease.isActive() || nowTransferredBytes != transferredBytes) {
            transferredBytes = nowTransferredBytes;
            progressNanos = nanos;
            return false;
        }
        return budget.waitingCount() > 0 && nanos - progressNanos >= (budget.isExhausted() ? Math.min(timeoutNanos, EXHAUSTED_STALL_NANOS) : timeoutNanos);
    }

    /** The connection has closed. */
    void release() {
        if (!isHandedOver) {
            lease.release();
        }
    }

    /** Leaves the lease to the caller, who keeps the replies when the connection has closed. */
    BufferBudget.Lease handOver() {
        isHandedOver = true;
        return lease;
    }
}

package io.grapevine.primary;

import io.grapevine.link.Kind;
import io.grapevine.link.PeerLink;
import io.grapevine.link.PeerLinks;
import io.grapevine.protocol.MemberRecord;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Brings commands of clients to the primary of their prefix, and the replies back. For one event loop. */
public final class CommandForwarder {

    /** After this time without a primary, commands are refused. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(12);
    private static final String TOO_LATE = "no primary was found in time";
    private static final long FIRST_PAUSE_MILLIS = 2;
    private static final long LONGEST_PAUSE_MILLIS = 100;

    private final Primaries primaries;
    private final EventLoop loop;
    private final PeerLinks links;
    private final CommandServer server;
    /** Null if nobody can say what has become of commands. */
    private final @Nullable Slots slots;

    /** What follows if the replies to commands are lost. */
    public enum OnLoss {
        /** They only read, and are sent again. */
        REPEAT,
        /** All their keys have the prefix, so the next primary knows whether they have run: {@link ReplyCache}. */
        SETTLE,
        /** Nobody knows what they have done. */
        GIVE_UP;

        /** What follows for two commands that travel together. */
        public OnLoss and(OnLoss other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    /**
     * Commands of one client.
     *
     * @param count how many replies there will be; a transaction has one
     * @param waits whether it is one that can wait for a change
     */
    public record Commands(int prefix, ByteBuffer bytes, int count, boolean waits, OnLoss onLoss) {}

    /** Who has sent commands. One of these methods is called. */
    public interface Sender {

        /** @param replies not empty */
        void onReplies(ByteBuffer replies);

        /** This node is the primary now, so the commands have to run here. */
        void onHere();

        /**
         * Nothing was done.
         *
         * @param reason in words for people
         */
        void onRefused(String reason);

        /** Nobody knows whether the commands have run. */
        void onUnknown();

        /** {@link SentCommand#end} has ended a command that had no answer yet. */
        void onEnded();
    }

    /** Commands on their way. */
    public interface SentCommand {

        /** Ends a command that waits for a change. Its replies come if it has them already. */
        void end();
    }

    CommandForwarder(Primaries primaries, CommandServer server, EventLoop loop, PeerLinks links, @Nullable Slots slots) {
        this.primaries = primaries;
        this.server = server;
        this.loop = loop;
        this.links = links;
        this.slots = slots;
    }

    public SentCommand send(Commands commands, Sender sender) {
        ForwardedRequest forwarded = new ForwardedRequest(commands, sender);
        forwarded.go();
        return forwarded;
    }

    /** Goes from primary to primary. Each is asked to run the commands, or, if an answer was lost, what has become of them. */
    private final class ForwardedRequest implements PeerLink.Receiver, SentCommand {

        private final int prefix;
        private final Commands commands;
        private final Sender sender;
        /** When the search for a primary ends. The time for which a command has waited for a change does not count. */
        private long endNanos = System.nanoTime() + LONGEST_NANOS;
        private long pauseMillis = FIRST_PAUSE_MILLIS;
        private @Nullable MemberRecord to;
        private @Nullable PeerLink link;
        private long number;
        /** When the commands were last sent. */
        private long sentNanos;
        /** Under which they were sent, as long as they may have run; null if they have none. */
        private @Nullable RequestId id;
        /** Whether their replies were lost. */
        private boolean isInDoubt;
        private boolean hasEnded;

        ForwardedRequest(Commands commands, Sender sender) {
            this.prefix = commands.prefix;
            this.commands = commands;
            this.sender = sender;
        }

        void go() {
            MemberRecord known = primaries.known(prefix);
            if (hasEnded) {
                onEnded();
            } else if (primaries.isHere(prefix)) {
                loop.execute(this::onHere);
            } else if (known != null) {
                ask(known);
            } else {
                find();
            }
        }

        /** Others may have begun the same search later, and wait for longer. */
        private void find() {
            Future<?> late = loop.schedule(() -> onFound(new PrefixState.CommandTarget(null, TOO_LATE)), endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            primaries.find(prefix, found -> loop.execute(() -> {
                if (late.cancel(false)) {
                    onFound(found);
                }
            }));
        }

        private void onFound(PrefixState.CommandTarget found) {
            if (hasEnded) {
                onEnded();
            } else if (found.refusal() != null) {
                refuse(found.refusal());
            } else if (found.member() != null) {
                ask(found.member());
            } else {
                onHere();
            }
        }

        private void onHere() {
            to = null;
            RequestId lost = id;
            if (lost == null) {
                sender.onHere();
            } else {
                server.settle(prefix, lost, loop, this::onAnswer);
            }
        }

        private void ask(MemberRecord member) {
            to = member;
            PeerLink used = links.to(member);
            if (slots == null || commands.onLoss != OnLoss.SETTLE) {
                ask(used, false);
            } else {
                used.knows(CommandServer.SETTLE, isKnown -> ask(used, isKnown), () -> goAgain(true));
            }
        }

        /** @param isRecorded whether the other node keeps the replies */
        private void ask(PeerLink used, boolean isRecorded) {
            String text = primaries.prefixes().text(prefix);
            RequestId lost = id;
            if (hasEnded) {
                onEnded();
            } else if (lost != null && !isRecorded) {
                giveUp();
            } else if (lost != null) {
                used.ask(CommandServer.SETTLE, CommandServer.withPrefix(text, lost.encode()), this);
            } else {
                RequestId taken = isRecorded && slots != null ? slots.take(commands.count) : null;
                id = taken;
                link = used;
                sentNanos = System.nanoTime();
                number = taken == null
                        ? used.ask(CommandServer.RUN, CommandServer.withPrefix(text, commands.bytes), this)
                        : used.ask(CommandServer.RUN_RECORDED, CommandServer.withPrefix(text, taken.encode(), commands.bytes), this);
            }
        }

        @Override
        public void end() {
            if (!hasEnded && link != null) {
                link.cancel(number);
            }
            hasEnded = true;
        }

        // ---- answers

        @Override
        public void onAnswer(byte kind, ByteBuffer content) {
            onReturn();
            MemberRecord asked = to;
            if (asked != null && (kind == Kind.DONE || kind == CommandServer.NOT_RUN)) {
                primaries.learn(prefix, asked);
            }
            if (kind == Kind.DONE && !content.hasRemaining() && !isInDoubt) {
                // The primary does not know whether its writes will stay.
                onDoubt(false);
            } else if (kind == Kind.DONE) {
                onReplies(content);
            } else if (kind == Kind.REFUSED) {
                refuse(StandardCharsets.UTF_8.decode(content).toString());
            } else if (kind == CommandServer.NOT_RUN) {
                onNotRun();
            } else {
                goAgain(false);
            }
        }

        @Override
        public void onLost(boolean reached) {
            onReturn();
            if (reached) {
                onDoubt(true);
            } else {
                goAgain(true);
            }
        }

        private void onReturn() {
            if (link != null && commands.waits) {
                endNanos += System.nanoTime() - sentNanos;
            }
            link = null;
        }

        private void onReplies(ByteBuffer replies) {
            release();
            if (replies.hasRemaining()) {
                sender.onReplies(replies);
            } else {
                sender.onUnknown();
            }
        }

        private void onDoubt(boolean isUnreachable) {
            isInDoubt = id != null;
            if (isInDoubt || commands.onLoss == OnLoss.REPEAT) {
                goAgain(isUnreachable);
            } else {
                forget(isUnreachable);
                giveUp();
            }
        }

        private void onNotRun() {
            if (System.nanoTime() - sentNanos > ReplyCache.TTL_NANOS / 2) {
                // The slot may have expired.
                giveUp();
            } else {
                release();
                go();
            }
        }

        private void goAgain(boolean isUnreachable) {
            forget(isUnreachable);
            if (!isInDoubt) {
                release();
            }
            if (System.nanoTime() - endNanos > 0) {
                refuse(TOO_LATE);
            } else {
                loop.schedule(this::go, pauseMillis, TimeUnit.MILLISECONDS);
                pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis);
            }
        }

        private void forget(boolean isUnreachable) {
            MemberRecord asked = to;
            if (asked != null) {
                primaries.forget(prefix, asked, isUnreachable);
            }
        }

        // ---- the end

        private void refuse(String reason) {
            if (isInDoubt) {
                giveUp();
            } else {
                release();
                sender.onRefused(reason);
            }
        }

        private void giveUp() {
            release();
            sender.onUnknown();
        }

        private void onEnded() {
            release();
            sender.onEnded();
        }

        private void release() {
            RequestId taken = id;
            if (taken != null && slots != null) {
                slots.release(taken);
            }
            id = null;
            isInDoubt = false;
        }
    }
}

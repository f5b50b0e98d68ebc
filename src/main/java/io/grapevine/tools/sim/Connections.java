package io.grapevine.tools.sim;

import io.grapevine.node.StreamCommand;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates TCP connections between hosts. Frames arrive complete and in order. Loss and partitions delay them, as
 * retransmission does; a connection on which nothing gets through for 15 s is closed.
 */
final class Connections {

    private static final long RETRANSMIT_NANOS = 200_000_000L;
    private static final long MAX_RETRANSMIT_NANOS = 3_000_000_000L;
    private static final long GIVE_UP_NANOS = 15_000_000_000L;

    /** Receives the events of a process's connections. */
    interface Receiver {
        void onAccepted(ProcessRun run, long stream, ProcessRun from);

        void onFrame(ProcessRun run, long stream, byte[] body, ProcessRun from, long transitNanos);

        void onWritable(ProcessRun run, long stream);

        void onClosed(ProcessRun run, long stream);

        default void onRefused(ProcessRun run, long stream) {
            onClosed(run, stream);
        }
    }

    /** One side of a connection, with the frames that it is sending. */
    static final class End {
        final ProcessRun run;
        final long stream;
        @Nullable End other;
        boolean closed;
        /** Whether an item is on its way to the other side. Later items wait for it. */
        private boolean sending;
        private final ArrayDeque<Item> items = new ArrayDeque<>();

        End(ProcessRun run, long stream) {
            this.run = run;
            this.stream = stream;
        }
    }

    /** One thing to deliver to the other side: a frame, or that the connection is closed. */
    private record Item(Runnable delivery, long sinceNanos) {}

    private final EventSchedule agenda;
    private final Network network;
    private final Receiver process;

    Connections(EventSchedule agenda, Network network, Receiver process) {
        this.agenda = agenda;
        this.network = network;
        this.process = process;
    }

    void execute(ProcessRun run, StreamCommand command) {
        if (command instanceof StreamCommand.Open open) {
            open(run, open);
            return;
        }
        End end = run.streams.get(command.stream());
        if (end == null || end.closed) {
            return;
        }
        if (command instanceof StreamCommand.Send send) {
            run.streamBytes += send.body().length;
            network.countFar(run.host, hostOf(end.other), 0, send.body().length);
            frame(end, send.body());
        } else {
            close(end);
        }
    }

    private static @Nullable Host hostOf(@Nullable End end) {
        return end == null ? null : end.run.host;
    }

    private void open(ProcessRun run, StreamCommand.Open open) {
        End mine = new End(run, open.stream());
        run.streams.put(mine.stream, mine);
        long since = agenda.nanos();
        agenda.in(network.delayNanos(run.host, network.at(open.to())), () -> connect(mine, open, since, RETRANSMIT_NANOS));
    }

    private void connect(End mine, StreamCommand.Open open, long sinceNanos, long againNanos) {
        if (mine.closed || !mine.run.up) {
            return;
        }
        Host host = network.at(open.to());
        if (host == null || network.blocked(mine.run.host, host) || network.blocked(host, mine.run.host)
                || network.loses(mine.run.host, host)) {
            if (agenda.nanos() - sinceNanos > GIVE_UP_NANOS) {
                ended(mine);
            } else {
                agenda.in(againNanos, () -> connect(mine, open, sinceNanos, Math.min(2 * againNanos, MAX_RETRANSMIT_NANOS)));
            }
            return;
        }
        @Nullable ProcessRun to = host.run;
        if (to == null || !to.up) {
            agenda.in(network.delayNanos(host, mine.run.host), () -> ended(mine, process::onRefused));
            return;
        }
        End theirs = new End(to, to.nextAccepted);
        to.nextAccepted += 2;
        to.streams.put(theirs.stream, theirs);
        mine.other = theirs;
        theirs.other = mine;
        whenRunning(theirs, (r, s) -> process.onAccepted(r, s, mine.run));
        agenda.in(network.delayNanos(host, mine.run.host), () -> whenRunning(mine, process::onWritable));
    }

    private void frame(End from, byte[] body) {
        long since = agenda.nanos();
        enqueue(from, () -> {
            End to = from.other;
            if (to == null || to.closed || !to.run.up) {
                ended(from);
                return;
            }
            whenRunning(to, (r, s) -> process.onFrame(r, s, body, from.run, agenda.nanos() - since));
            agenda.in(network.delayNanos(to.run.host, from.run.host), () -> whenRunning(from, process::onWritable));
        });
    }

    private void close(End from) {
        from.closed = true;
        from.run.streams.remove(from.stream);
        enqueue(from, () -> {
            if (from.other != null) {
                ended(from.other);
            }
        });
    }

    /**
     * Closes all connections of a process that has ended or was paused for long. The other sides are told.
     *
     * @param tellProcess whether the process itself is told too
     */
    void abort(ProcessRun run, boolean tellProcess) {
        for (End end : List.copyOf(run.streams.values())) {
            if (tellProcess) {
                ended(end);
            }
            end.items.clear();
            if (!end.closed) {
                close(end);
            } else if (end.other != null) {
                End other = end.other;
                enqueue(end, () -> ended(other));
            }
        }
    }

    private void ended(End end) {
        ended(end, process::onClosed);
    }

    private void ended(End end, BiConsumer<ProcessRun, Long> notice) {
        if (end.closed) {
            return;
        }
        end.closed = true;
        end.items.clear();
        run(end, (run, stream) -> {
            run.streams.remove(stream);
            notice.accept(run, stream);
        });
    }

    private void whenRunning(End end, BiConsumer<ProcessRun, Long> action) {
        run(end, (run, stream) -> {
            if (!end.closed) {
                action.accept(run, stream);
            }
        });
    }

    /** Runs the action now, or when the pause of the process ends. Does nothing if the process has ended. */
    private void run(End end, BiConsumer<ProcessRun, Long> action) {
        ProcessRun run = end.run;
        if (!run.up) {
            return;
        }
        if (run.isPaused(agenda.nanos())) {
            agenda.at(run.pausedUntilNanos, () -> run(end, action));
            return;
        }
        action.accept(run, end.stream);
    }

    private void enqueue(End from, Runnable delivery) {
        from.items.add(new Item(delivery, agenda.nanos()));
        if (!from.sending) {
            next(from);
        }
    }

    private void next(End from) {
        from.sending = !from.items.isEmpty();
        if (from.sending) {
            agenda.in(network.delayNanos(from.run.host, hostOf(from.other)), () -> attempt(from, RETRANSMIT_NANOS));
        }
    }

    private void attempt(End from, long againNanos) {
        Item item = from.items.peek();
        if (item == null) {
            from.sending = false;
            return;
        }
        End to = from.other;
        if (to != null && (network.blocked(from.run.host, to.run.host) || network.blocked(to.run.host, from.run.host)
                || network.loses(from.run.host, to.run.host))) {
            if (agenda.nanos() - item.sinceNanos > GIVE_UP_NANOS) {
                from.items.clear();
                from.sending = false;
                ended(from);
                ended(to);
            } else {
                agenda.in(againNanos, () -> attempt(from, Math.min(2 * againNanos, MAX_RETRANSMIT_NANOS)));
            }
            return;
        }
        from.items.poll();
        item.delivery.run();
        next(from);
    }
}

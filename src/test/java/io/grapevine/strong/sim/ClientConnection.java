package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MICRO;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A client's connection to a node on its own machine, which no partition affects. It sends one pipeline at a time, and records the operations. */
final class ClientConnection {

    private static final long LATENCY_NANOS = 20 * MICRO;

    /** @param isLast whether the reply is that of the operation, and not one such as {@code QUEUED} */
    private record Expected(Operation operation, boolean isLast) {}

    final NodeProcess node;

    private final Simulator simulator;
    private final String client;
    private final AcceptedChannel channel = new AcceptedChannel(this::onWritten, this::onClosedByNode);
    private final ReplyParser replies = new ReplyParser();
    private final Queue<Expected> expected = new ArrayDeque<>();
    private @Nullable Runnable onDone;
    private boolean isOpen;

    ClientConnection(Simulator simulator, String client, NodeProcess node) {
        this.simulator = simulator;
        this.client = client;
        this.node = node;
        this.isOpen = node.accept(channel);
    }

    boolean isOpen() {
        return isOpen;
    }

    /** @param then called when all operations have their replies, or the connection has ended */
    void send(List<Operation> pipeline, Runnable then) {
        List<List<String>> commands = new ArrayList<>();
        Map<String, Operation> lastOfGroup = new HashMap<>();
        for (Operation operation : pipeline) {
            operation.client = client;
            operation.node = node;
            operation.startNanos = simulator.nanos();
            operation.predecessor = lastOfGroup.put(operation.group, operation);
            List<List<String>> own = WireCommands.of(operation);
            commands.addAll(own);
            for (int i = 1; i <= own.size(); i++) {
                expected.add(new Expected(operation, i == own.size()));
            }
        }
        onDone = then;
        byte[] bytes = WireCommands.encode(commands);
        if (simulator.chance(0.1)) {
            int split = simulator.random.nextInt(1, bytes.length);
            transmit(Arrays.copyOfRange(bytes, 0, split));
            transmit(Arrays.copyOfRange(bytes, split, bytes.length));
        } else {
            transmit(bytes);
        }
    }

    /** Gives up on the replies that are missing. */
    void close() {
        if (isOpen) {
            transmit(new byte[0]);
            onEnd();
        }
    }

    private void transmit(byte[] bytes) {
        simulator.after(LATENCY_NANOS, () -> channel.onArrived(bytes));
    }

    private void onWritten(byte[] bytes) {
        if (node.isAlive()) {
            simulator.after(LATENCY_NANOS, () -> onReceived(bytes));
        }
    }

    private void onClosedByNode() {
        simulator.after(LATENCY_NANOS, this::onEnd);
    }

    private void onReceived(byte[] bytes) {
        simulator.trace.onDelivered(ByteBuffer.wrap(bytes));
        replies.add(bytes);
        for (String reply = replies.poll(); isOpen && reply != null; reply = replies.poll()) {
            Expected next = expected.poll();
            if (next == null) {
                throw new Violation("reply without a request", client + " at " + node + " got " + reply);
            }
            if (next.isLast) {
                next.operation.reply = reply;
                finish(next.operation);
            }
        }
        if (expected.isEmpty()) {
            callBack();
        }
    }

    private void onEnd() {
        isOpen = false;
        expected.stream().filter(Expected::isLast).forEach(missing -> finish(missing.operation));
        expected.clear();
        callBack();
    }

    private void finish(Operation operation) {
        operation.endNanos = simulator.nanos();
        simulator.trace.detail("client", operation::toString);
    }

    private void callBack() {
        Runnable then = onDone;
        onDone = null;
        if (then != null) {
            then.run();
        }
    }
}

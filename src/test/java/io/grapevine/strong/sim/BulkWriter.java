package io.grapevine.strong.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A client that overwrites large values in turn, at the leader if that is ready. The model does not check them. */
final class BulkWriter {

    static final int VALUE_BYTES = 20_000;

    private final Run run;
    private final int keyCount;
    private final List<Operation> sent = new ArrayList<>();
    private int writtenCount;
    private boolean isStopped;

    BulkWriter(Run run, int keyCount) {
        this.run = run;
        this.keyCount = keyCount;
    }

    static String key(int number) {
        return Workload.STRONG_PREFIX + "bulk-" + number;
    }

    /** Writes each key once, and waits for the replies. */
    void fill() {
        IntStream.range(0, keyCount).forEach(i -> run.clients.call(run.leader(), List.of(next(1))));
    }

    /** Adds a connection that sends so many values in each command, and pauses after its reply. */
    void start(int valueCount, long pauseNanos) {
        send(connect(), valueCount, pauseNanos);
    }

    private ClientConnection connect() {
        NodeProcess leader = run.cluster.leader();
        return new ClientConnection(run.simulator, "bulk", leader != null && leader.isReady() ? leader
                : run.cluster.processes().stream().filter(NodeProcess::isReady).findFirst().orElseThrow());
    }

    private void send(ClientConnection last, int valueCount, long pauseNanos) {
        if (!isStopped) {
            ClientConnection open = last.isOpen() && last.node.isReady() ? last : connect();
            open.send(List.of(next(valueCount)), () -> run.simulator.after(pauseNanos, () -> send(open, valueCount, pauseNanos)));
        }
    }

    long writtenBytes() {
        return (long) writtenCount * VALUE_BYTES;
    }

    /** Returns all writes, once they have their replies. */
    List<Operation> stop() {
        isStopped = true;
        run.await("no reply", () -> sent.stream().allMatch(write -> write.endNanos != Long.MAX_VALUE), run.cluster::describe);
        return sent;
    }

    /** Each value shares no bytes with the one that it replaces, so that the log needs all of it. */
    private Operation next(int valueCount) {
        List<String> words = new ArrayList<>(List.of("MSET"));
        for (int i = 0; i < valueCount; i++, writtenCount++) {
            words.add(key(writtenCount % keyCount));
            words.add(Character.toString('a' + writtenCount / keyCount % 26).repeat(VALUE_BYTES));
        }
        Operation write = new Operation(Workload.UNCHECKED, words.toArray());
        sent.add(write);
        return write;
    }
}

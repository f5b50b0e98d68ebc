package io.grapevine.strong.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.cache.admission.Work;

/** Connections that each write one batch of entries after the other, until they have written a number of batches. */
final class BulkLoad {

    private static final int BATCH_ENTRIES = 100;
    private static final int VALUE_BYTES = 100;

    private final FreshnessClients clients;
    private final Simulator simulator;
    private final int batchCount;
    private int sentCount;
    private int answeredCount;
    private int markedCount;

    BulkLoad(FreshnessOperator operator, int batchCount) {
        this.clients = operator.clients;
        this.simulator = operator.simulator;
        this.batchCount = batchCount;
    }

    void connect(NodeProcess node, int connectionCount) {
        for (int i = 0; i < connectionCount; i++) {
            sendNext(node);
        }
    }

    boolean isDone() {
        return answeredCount == batchCount;
    }

    int markedCount() {
        return markedCount;
    }

    private void sendNext(NodeProcess node) {
        if (sentCount == batchCount) {
            return;
        }
        String prefix = "bulk-" + sentCount++ + "-";
        byte[] value = new byte[VALUE_BYTES];
        simulator.random.nextBytes(value);
        SimulatedRequest request = clients.requestAt(node);
        request.begin(KeyUse.WRITE, new Work(BATCH_ENTRIES, BATCH_ENTRIES * VALUE_BYTES, 0), () -> {
            for (int i = 0; i < BATCH_ENTRIES; i++) {
                byte[] key = (prefix + i).getBytes(UTF_8);
                node.cache().router().tryHere(EntryWrite.put(key, value, WriteOptions.DEFAULT));
            }
            request.reply(isMarked -> {
                answeredCount++;
                markedCount += isMarked ? 1 : 0;
                sendNext(node);
            });
        });
    }
}

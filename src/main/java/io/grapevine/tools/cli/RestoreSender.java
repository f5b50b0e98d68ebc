package io.grapevine.tools.cli;

import io.grapevine.ops.admin.redis.RestoreItem;
import io.grapevine.ops.admin.redis.RestoreOutcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/** Sends the items of a restore in batches, and counts their outcomes. It repeats what the cluster could not do at the moment: no item does harm twice. */
final class RestoreSender {

    /** The command holds several copies of a batch, and may share a small container with the node. */
    private static final int BATCH_BYTES = 256 << 10;
    private static final int BATCH_COUNT = 2_048;
    /** Each atomic key is an operation of its own, and a node lets only so many of them wait. */
    private static final int ATOMIC_WEIGHT = 16;
    /** How long a node may take for a batch, beyond {@code --timeout}. It waits for an election. */
    private static final int WAIT_MILLIS = 20_000;
    /** The restore stops when it has made no progress for so long. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ClusterClient client;
    private final boolean overwrites;
    private final boolean isDryRun;
    private final BiConsumer<RestoreItem, String> onFailed;
    private final Map<RestoreOutcome, Long> counts = new EnumMap<>(RestoreOutcome.class);
    private List<RestoreItem> batch = new ArrayList<>();
    private long batchBytes;
    private int batchWeight;
    /** Why the last items have to be sent again. */
    private String obstacle = "";

    /** @param onFailed gets each key that the cluster does not take, and the reason */
    RestoreSender(ClusterClient client, boolean overwrites, boolean isDryRun, BiConsumer<RestoreItem, String> onFailed) {
        this.client = client;
        this.overwrites = overwrites;
        this.isDryRun = isDryRun;
        this.onFailed = onFailed;
    }

    /** Fails unless a node is ready, and lets this caller restore keys. */
    void checkNode() {
        post(List.of());
    }

    void add(RestoreItem item) {
        RestoreItem sent = isDryRun && item.kind() != RestoreItem.Kind.TOKEN_FLOOR ? item.withoutValue() : item;
        if (batchBytes + sent.bytes() > BATCH_BYTES || batchWeight >= BATCH_COUNT) {
            flush();
        }
        batch.add(sent);
        batchBytes += sent.bytes();
        batchWeight += sent.kind() == RestoreItem.Kind.ATOMIC || sent.kind() == RestoreItem.Kind.DELETE_ATOMIC ? ATOMIC_WEIGHT : 1;
    }

    /** Returns when all items that were added have an outcome. */
    void flush() {
        long progressNanos = System.nanoTime();
        while (!batch.isEmpty()) {
            int before = batch.size();
            batch = attempt(batch);
            progressNanos = batch.size() < before ? System.nanoTime() : progressNanos;
            if (!batch.isEmpty()) {
                pause(progressNanos, obstacle);
            }
        }
        batchBytes = 0;
        batchWeight = 0;
    }

    /** Waits before another attempt, or gives up if the last progress was too long ago. */
    static void pause(long progressNanos, String obstacle) {
        if (System.nanoTime() - progressNanos > STALLED_NANOS) {
            throw new CommandFailure(ExitStatus.NO_ANSWER, obstacle);
        }
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    long count(RestoreOutcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    /** Returns the items to send again. */
    private List<RestoreItem> attempt(List<RestoreItem> items) {
        Json answer;
        try {
            answer = post(items);
        } catch (KeyTooLarge e) {
            counts.merge(RestoreOutcome.FAILED, 1L, Long::sum);
            onFailed.accept(items.get(0), e.reason);
            return new ArrayList<>();
        } catch (CommandFailure e) {
            if (e.status() != ExitStatus.NO_ANSWER) {
                throw e;
            }
            obstacle = e.text();
            return items;
        }
        String letters = answer.text("outcomes");
        List<RestoreItem> again = new ArrayList<>();
        String refusal = "";
        for (int i = 0; i < items.size(); i++) {
            RestoreOutcome outcome = RestoreOutcome.of(letters.charAt(i));
            counts.merge(outcome, 1L, Long::sum);
            switch (outcome) {
                case RETRY -> {
                    again.add(items.get(i));
                    obstacle = reason(answer, i);
                }
                case FAILED -> onFailed.accept(items.get(i), reason(answer, i));
                case REFUSED -> refusal = reason(answer, i);
                default -> {}
            }
        }
        if (!refusal.isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, refusal);
        }
        return again;
    }

    private static String reason(Json answer, int index) {
        String reason = answer.get("reasons").text(Integer.toString(index));
        return reason.isEmpty() ? "the node has not answered for all keys" : reason;
    }

    private Json post(List<RestoreItem> items) {
        Answer answer = client.send(new NodeRequest("POST", "/v1/restore").query("overwrite", overwrites).query("dryRun", isDryRun)
                .header("Content-Type", "application/octet-stream").body(RestoreItem.encode(items)).waits(WAIT_MILLIS));
        if (answer.status() == 404) {
            answer.close();
            throw new CommandFailure(ExitStatus.REFUSED, answer.node() + " runs an earlier release, which cannot restore a backup while it runs; upgrade the nodes first");
        } else if (answer.status() == 429 || answer.status() == 503) {
            client.preferNext();
            throw new CommandFailure(ExitStatus.NO_ANSWER, ClusterClient.refusal(answer).text());
        } else if (answer.status() == 413 && items.size() == 1) {
            throw new KeyTooLarge(ClusterClient.refusal(answer).text());
        } else if (answer.status() != 200) {
            throw ClusterClient.refusal(answer);
        }
        Json result = ClusterClient.json(ClusterClient.text(answer));
        if (result.text("outcomes").length() != items.size()) {
            throw new CommandFailure(ExitStatus.REFUSED, "the answer of " + answer.node() + " does not fit the request. Is this a Grapevine node?");
        }
        return result;
    }

    /** A large key is a batch of its own. If the node has no memory for it, the other keys can still be restored. */
    private static final class KeyTooLarge extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final String reason;

        KeyTooLarge(String reason) {
            this.reason = reason;
        }
    }
}

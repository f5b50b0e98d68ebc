package io.grapevine.tools.cli;

import io.grapevine.tools.restore.KeySelection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Lists the selected keys that a cluster has now. */
final class LiveKeys {

    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):");
    private static final String PAGE_SIZE = "1000";
    private static final int WAIT_MILLIS = 10_000;

    private final ClusterClient client;
    private final KeySelection selection;

    LiveKeys(ClusterClient client, KeySelection selection) {
        this.client = client;
        this.selection = selection;
    }

    /** @param action gets the database and the key of each merged or strong entry */
    void forEachEntry(BiConsumer<Integer, byte[]> action) {
        List<Integer> databases = DATABASE.matcher(text(run(0, "INFO", "keyspace"))).results().map(found -> Integer.valueOf(found.group(1))).toList();
        for (int database : databases.stream().filter(selection::hasDatabase).toList()) {
            for (String prefix : selection.prefixes()) {
                String cursor = "0";
                do {
                    List<Json> page = run(database, "SCAN", cursor, "MATCH", prefix.replaceAll("[*?\\[\\]\\\\]", "\\\\$0") + "*", "COUNT", PAGE_SIZE).items();
                    page.get(1).items().stream().map(LiveKeys::bytes).filter(key -> selection.has(database, key)).forEach(key -> action.accept(database, key));
                    cursor = text(page.get(0));
                } while (!cursor.equals("0"));
            }
        }
    }

    private boolean hasRaftLog() {
        return !ask(new NodeRequest("GET", "/v1/cluster")).get("strong").isNull();
    }

    void forEachAtomicKey(Consumer<byte[]> action) {
        // A list would start the Raft log of a cluster that has never needed one.
        if (!selection.hasDatabase(0) || !hasRaftLog()) {
            return;
        }
        for (String prefix : selection.prefixes()) {
            String after = "";
            do {
                Json page = ask(new NodeRequest("GET", "/v1/atomic").query("prefix", prefix).query("after", after).query("limit", PAGE_SIZE));
                page.get("keys").items().stream().map(LiveKeys::keyOf).forEach(action);
                after = page.text("next");
            } while (!after.isEmpty());
        }
    }

    private static byte[] keyOf(Json row) {
        return row.get("encodedKey").isNull() ? row.text("key").getBytes(StandardCharsets.UTF_8)
                : URLDecoder.decode(row.text("encodedKey"), StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
    }

    private Json run(int database, String... command) {
        String body = Arrays.stream(command).map(Json::quote).toList().toString();
        return ask(new NodeRequest("POST", "/v1/redis/" + database).header("Content-Type", "application/json").header("Upstash-Encoding", "base64")
                .body(body.getBytes(StandardCharsets.UTF_8))).get("result");
    }

    /** Asks again while no node answers. */
    private Json ask(NodeRequest request) {
        long beganNanos = System.nanoTime();
        while (true) {
            try {
                return ClusterClient.json(client.document(request.waits(WAIT_MILLIS)));
            } catch (CommandFailure e) {
                if (e.status() != ExitStatus.NO_ANSWER) {
                    throw e;
                }
                RestoreSender.pause(beganNanos, e.text());
            }
        }
    }

    /** The node leaves only the text OK unencoded. */
    private static byte[] bytes(Json value) {
        return value.text().equals("OK") ? value.text().getBytes(StandardCharsets.UTF_8) : Base64.getDecoder().decode(value.text());
    }

    private static String text(Json value) {
        return new String(bytes(value), StandardCharsets.UTF_8);
    }
}

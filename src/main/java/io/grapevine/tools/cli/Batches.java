package io.grapevine.tools.cli;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sends any number of items to a route under {@code /v1/batch}, in as many requests as its limits take. */
final class Batches {

    private static final int MAX_ITEMS = 1_000;
    /** A request with several items has at most so many characters, which is well below the limit of a body. */
    private static final int MAX_CHARACTERS = 1 << 19;
    /** How a node names an item of one request. */
    private static final Pattern ITEM_NAME = Pattern.compile("entries\\[(\\d{1,3})][. ]");

    /** @param place where the user has given it, such as {@code line 7} */
    record Item(String place, String json) {}

    private Batches() {}

    /**
     * @param call the request, without its body
     * @param onSuccess gets the result of each item that has succeeded. The others are reported
     * @return the exit status
     */
    static int send(
            NodeCommand command, ClusterClient client, NodeRequest call, List<Item> items, Consumer<Json> onSuccess) {
        boolean isRead = call.path().endsWith("/get");
        int exit = ExitStatus.DONE;
        int next = 0;
        int doneCount = 0;
        while (next < items.size()) {
            List<Item> part = partFrom(next, items);
            List<Json> results;
            try {
                results = post(command, client, call, part);
            } catch (CommandFailure e) {
                throw new CommandFailure(
                        e.status(), withPlace(e.text(), part) + (isRead ? "" : describeWritten(e, part, doneCount)));
            }
            for (Json result : results) {
                int status = (int) result.whole("status");
                if (status == 413 && result != results.get(0) && isRead) {
                    // The response had no more room, so the next request begins with this key.
                    break;
                }
                Item item = items.get(next++);
                if (status < 300) {
                    doneCount++;
                    onSuccess.accept(result);
                } else {
                    String key = ListCommand.key(result) + (isRead ? "" : " (" + item.place() + ")");
                    command.say(status == 404 ? "no entry " + key : key + ": " + result.text("detail"));
                    exit = Math.max(exit, ClusterClient.exitStatus(status));
                }
            }
        }
        return exit;
    }

    private static List<Item> partFrom(int from, List<Item> items) {
        int to = from + 1;
        long size = items.get(from).json().length();
        while (to < items.size()
                && to - from < MAX_ITEMS
                && size + items.get(to).json().length() <= MAX_CHARACTERS) {
            size += items.get(to++).json().length();
        }
        return items.subList(from, to);
    }

    private static List<Json> post(NodeCommand command, ClusterClient client, NodeRequest call, List<Item> part) {
        String body = part.stream().map(Item::json).collect(Collectors.joining(",", "{\"entries\":[", "]}"));
        Answer answer = client.send(
                call.header("Content-Type", "application/json").body(body.getBytes(StandardCharsets.UTF_8)));
        if (answer.status() != 200) {
            throw ClusterClient.refusal(answer);
        }
        command.warnIfStale(answer);
        List<Json> results =
                ClusterClient.json(ClusterClient.text(answer)).get("entries").items();
        if (results.size() != part.size()) {
            throw new CommandFailure(ExitStatus.NO_ANSWER, "the answer lacks results. Is this a Grapevine node?");
        }
        return results;
    }

    private static String withPlace(String error, List<Item> part) {
        Matcher name = ITEM_NAME.matcher(error);
        int index = name.lookingAt() ? Integer.parseInt(name.group(1)) : part.size();
        return index < part.size() ? part.get(index).place() + ": " + error.substring(name.end()) : error;
    }

    private static String describeWritten(CommandFailure failure, List<Item> part, int doneCount) {
        String written = ". Wrote " + doneCount + (doneCount == 1 ? " entry" : " entries") + " before "
                + part.get(0).place();
        return failure.status() == ExitStatus.NO_ANSWER
                ? written + ", and may have written those up to "
                        + part.get(part.size() - 1).place()
                : written + ", and none from there on";
    }
}

package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/** Changes a member of its own in JSON documents that all clients change at the same time, and reads it at other nodes. */
final class SharedDocuments implements Workload {

    private static final long RANGE = 1_000_000;
    /** After so many members of one client, the next document takes the place of this one, so that none gets long. */
    private static final int MEMBERS = 10;

    private final ClientContext client;
    private String document = "";
    private String member = "";
    private OwnedKey key;
    private String expected = "";
    private int made;

    SharedDocuments(ClientContext client) {
        this.client = client;
        this.key = next();
    }

    private OwnedKey next() {
        document = client.keys().plain() + "document/" + made / MEMBERS;
        member = client.name() + "-" + ++made;
        expected = "";
        return new OwnedKey(document + "/" + member);
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        if (key.isLost()) {
            key = next();
        }
        OwnedKey owned = key;
        if (key.version() == 0 || random.nextBoolean()) {
            long number = client.number() * RANGE + key.next();
            expected = "[" + number + "]";
            pipeline.add(new Command(List.of("JSON.MERGE", document, "$", "{\"" + member + "\":{\"n\":" + number + "}}"), "OK",
                    reply -> reply.equals(Reply.OK) || isUnknown(reply), call -> {
                        Reply reply = call.reply();
                        if (reply == null || isUnknown(reply)) {
                            owned.lose();
                        } else {
                            owned.onWritten(call);
                        }
                    }));
            return;
        }
        String wanted = expected;
        String ownNumbers = "\\[(" + (client.number() == 0 ? "\\d{1,6}" : client.number() + "\\d{6}") + ")?]";
        pipeline.add(new Command(read(), "a number of " + client.name() + " in brackets, or nothing",
                reply -> reply.equals(Reply.NOTHING) || isUnknown(reply) || !reply.isError() && reply.text().matches(ownNumbers), call -> {
                    Reply reply = call.reply();
                    if (reply != null && !isUnknown(reply)) {
                        // An older number is allowed in a full cache: a copy that another node writes during an eviction survives it.
                        client.judges().seenEverywhere().onSeen(owned, call, wanted, reply.text(), true);
                    }
                }));
    }

    private List<String> read() {
        return List.of("JSON.GET", document, "$." + member + ".n");
    }

    /** Whether the node is of a release that knows no documents. */
    private static boolean isUnknown(Reply reply) {
        return reply.isError() && reply.text().startsWith("ERR unknown command");
    }

    @Override
    public List<Remaining> remaining() {
        return key.isLost() || key.version() == 0 ? List.of() : List.of(new Remaining(key, read(), expected));
    }
}

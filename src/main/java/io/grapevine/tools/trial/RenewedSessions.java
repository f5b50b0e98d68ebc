package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Keeps one entry with a short TTL at each node, and renews it only there, like a web session behind a sticky load balancer. */
final class RenewedSessions implements Workload {

    /** The sessions of all clients together weigh more than a nearly empty node keeps of expired entries. */
    private static final String VALUE = "s".repeat(16_000);
    private static final int MAX_PIPELINE_BYTES = 50_000;
    private static final String TTL = Long.toString(RenewalsHold.TTL_MILLIS);

    private static final class Session {
        final String key;
        /** The last write or renewal that the node has confirmed; null if there is none, or the entry is gone. */
        @Nullable Call confirmed;

        Session(String key) {
            this.key = key;
        }
    }

    private final ClientContext client;
    private final Map<String, Session> byNode = new HashMap<>();
    private long createdCount;

    RenewedSessions(ClientContext client) {
        this.client = client;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        Session session = byNode.get(pipeline.node().name());
        if (session != null) {
            pipeline.add(new Command(List.of("PEXPIRE", session.key, TTL), "0 or 1", reply -> reply.text().equals("0") || reply.text().equals("1"),
                    call -> onRenewed(session, call)));
        } else if (pipeline.takeRoom(VALUE.length(), MAX_PIPELINE_BYTES)) {
            Session created = new Session(client.keys().plain() + "session/" + client.name() + "." + ++createdCount);
            byNode.put(pipeline.node().name(), created);
            pipeline.add(new Command(List.of("SET", created.key, VALUE, "PX", TTL), "OK", Reply.OK::equals,
                    call -> created.confirmed = call.reply() == null ? null : call));
        }
    }

    private void onRenewed(Session session, Call call) {
        Reply reply = call.reply();
        if (reply == null) {
            return;
        }
        boolean wasFound = reply.text().equals("1");
        if (session.confirmed != null) {
            client.judges().renewals().onRenewal(session.key, session.confirmed, call, wasFound);
        }
        session.confirmed = wasFound ? call : null;
        if (!wasFound) {
            byNode.remove(call.node().name(), session);
        }
    }
}

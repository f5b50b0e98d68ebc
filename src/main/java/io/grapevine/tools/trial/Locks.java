package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/** Takes locks that others want, too, and releases them some pipelines later, or lets them end. */
final class Locks implements Workload {

    private static final int LOCKS = 3;
    private static final long TTL_NANOS = 1_000_000_000L;

    private final ClientContext client;
    private String held = "";
    private String token = "";

    Locks(ClientContext client) {
        this.client = client;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.HTTP;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        int number = random.nextInt(LOCKS);
        boolean forgets = random.nextInt(4) == 0;
        if (held.isEmpty()) {
            acquire(pipeline, client.keys().plain() + "lock/" + number);
        } else if (!token.isEmpty()) {
            if (!forgets) {
                client.judges().oneHolder().onRelease(held, client.name());
                pipeline.add(new Command(List.of("HTTP", "DELETE", path(held) + "?token=" + token), "released, or lost", reply -> !reply.isError(), call -> {}));
            }
            held = "";
            token = "";
        }
    }

    private void acquire(Pipeline pipeline, String lock) {
        held = lock;
        pipeline.add(new Command(List.of("HTTP", "POST", path(lock) + "?ttl=1s&holder=" + client.name()), "201 with a token, or 409",
                reply -> !reply.isError() && !reply.items().get(0).text().equals("404"), call -> {
                    Reply reply = call.reply();
                    if (reply != null && reply.items().get(0).text().equals("201")) {
                        client.judges().oneHolder().onAcquired(lock, call, TTL_NANOS);
                        token = token(reply.items().get(1).text());
                    } else {
                        held = "";
                    }
                }));
    }

    private static String path(String lock) {
        return "/v1/locks/" + HttpProtocol.encode(lock);
    }

    private static String token(String body) {
        try {
            return Json.text(Json.parse(body), "token");
        } catch (IOException e) {
            return "";
        }
    }
}

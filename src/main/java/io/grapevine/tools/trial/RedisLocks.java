package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/** Takes locks as the libraries of Redis do, where the voters decide on such keys. */
final class RedisLocks implements Workload {

    private static final int LOCKS = 3;
    private static final long TTL_NANOS = 1_000_000_000L;
    private static final String RELEASE = "if redis.call('GET',KEYS[1])==ARGV[1] then return redis.call('DEL',KEYS[1]) else return 0 end";

    private final ClientContext client;
    private final String space;
    private long sent;
    private String held = "";
    private String value = "";
    private boolean isAsking;

    /** @param space the beginning of the locks' keys */
    RedisLocks(ClientContext client, String space) {
        this.client = client;
        this.space = space;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.REDIS;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        String lock = space + "lock/" + random.nextInt(LOCKS);
        boolean forgets = random.nextInt(4) == 0;
        if (isAsking) {
            return;
        }
        if (held.isEmpty()) {
            String own = client.name() + "." + ++sent;
            isAsking = true;
            pipeline.add(new Command(List.of("SET", lock, own, "NX", "PX", "1000"), "OK or nothing", reply -> reply.equals(Reply.OK) || reply.equals(Reply.NOTHING), call -> {
                isAsking = false;
                if (Reply.OK.equals(call.reply())) {
                    client.judges().oneHolder().onAcquired(lock, call, TTL_NANOS);
                    held = lock;
                    value = own;
                }
            }));
        } else {
            if (!forgets) {
                client.judges().oneHolder().onRelease(held, client.name());
                pipeline.add(new Command(List.of("EVAL", RELEASE, "1", held, value), "0 or 1", reply -> reply.text().equals("0") || reply.text().equals("1"), call -> {}));
            }
            held = "";
        }
    }
}

package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/** Runs scripts that write a key with a short life and look whether it is there: for them, no time passes. Half of them are loaded first. */
final class Scripts implements Workload {

    static final String SCRIPT = "redis.call('SET',KEYS[1],ARGV[1],'PX',1) for i=1,2000 do if redis.call('EXISTS',KEYS[1])==0 then return 'gone' end end return ARGV[1]";
    /** The SHA-1 of the script. */
    private static final String HASH = "96a8f7af2ea7c1304e27f2e95d3d904317abe6ed";
    /** They need more processor time than all others. */
    static final int ONE_IN = 20;

    private final ClientContext client;
    private long sent;

    Scripts(ClientContext client) {
        this.client = client;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.REDIS;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        if (random.nextInt(ONE_IN) > 0) {
            return;
        }
        String own = client.name() + "." + ++sent;
        boolean isLoaded = random.nextBoolean();
        if (isLoaded) {
            pipeline.add(new Command(List.of("SCRIPT", "LOAD", SCRIPT), HASH, reply -> reply.text().equals(HASH), call -> {}));
        }
        String key = client.keys().plain() + "script/" + client.name();
        pipeline.add(new Command(List.of(isLoaded ? "EVALSHA" : "EVAL", isLoaded ? HASH : SCRIPT, "1", key, own), own + " or gone",
                reply -> fits(reply, own), call -> judge(client, call, own)));
    }

    /** @param own the argument of the script */
    static boolean fits(Reply reply, String own) {
        return reply.text().equals(own) || reply.text().equals("gone");
    }

    static void judge(ClientContext client, Call call, String own) {
        Reply reply = call.reply();
        if (reply != null && !reply.isError()) {
            client.judges().wholeSteps().onSeen(call, reply.text().equals(own), "a key that it had just written end before the script");
        }
    }
}

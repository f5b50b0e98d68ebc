package io.grapevine.tools.trial;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/** Waits for a job and hangs up without a word, as a worker that is killed. A job that comes a second later is not for the worker that is gone. */
final class GoneWorkers implements Workload {

    /** A node hears of the end of a connection in a round trip. */
    private static final long GONE_NANOS = 1_000_000_000L;
    private static final int ONE_IN = 15;
    private static final int MAX_GONE = 100;

    private record Gone(String key, TestedNode node, long sinceNanos) {}

    private final ClientContext client;
    private final Deque<Gone> gone = new ArrayDeque<>();
    private long sent;

    GoneWorkers(ClientContext client) {
        this.client = client;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.REDIS;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        Gone first = gone.stream().filter(one -> one.node.equals(pipeline.node())).findFirst().orElse(null);
        if (first != null && System.nanoTime() - first.sinceNanos > GONE_NANOS) {
            gone.remove(first);
            bring(pipeline, first);
        } else if (random.nextInt(ONE_IN) == 0 && pipeline.ending().stays() && gone.size() < MAX_GONE) {
            String key = client.keys().plain() + "jobs/" + client.name() + "." + ++sent;
            pipeline.add(new Command(List.of("BLPOP", key, "0"), "no answer", reply -> false,
                    call -> gone.add(new Gone(key, pipeline.node(), call.endedNanos()))));
            pipeline.resetAtLast();
        }
    }

    private void bring(Pipeline pipeline, Gone worker) {
        String job = worker.key + "=job";
        pipeline.add(new Command(List.of("RPUSH", worker.key, job), "1", Reply.number(1)::equals, call -> {}));
        pipeline.add(new Command(List.of("LPOP", worker.key), job + ", or nothing", reply -> reply.equals(Reply.NOTHING) || reply.text().equals(job), call -> {
            Reply reply = call.reply();
            if (reply != null) {
                client.judges().jobs().onTaken(call, worker.sinceNanos, reply.text().equals(job));
            }
        }));
    }
}

package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/** Brings jobs to a queue with a strong key, and takes those of all clients. */
final class Queues implements Workload {

    private final ClientContext client;
    private final String queue;
    private long sent;

    /** @param space the beginning of its key */
    Queues(ClientContext client, String space) {
        this.client = client;
        this.queue = name(space);
    }

    static String name(String space) {
        return space + "queue";
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        JobsOnce judge = client.judges().jobsOnce();
        // So the queue stays short.
        if (random.nextInt(5) < 2) {
            String job = "job-" + client.name() + "." + ++sent;
            judge.onSent(queue, job);
            pipeline.add(new Command(List.of("RPUSH", queue, job), "a number", reply -> reply.kind() == Reply.Kind.NUMBER, call -> {
                if (call.reply() != null) {
                    judge.onBrought(queue, job, call);
                }
            }));
        } else {
            pipeline.add(new Command(List.of("LPOP", queue), "a job, or nothing", reply -> reply.equals(Reply.NOTHING) || reply.text().startsWith("job-"), call -> {
                Reply reply = call.reply();
                if (reply == null) {
                    judge.onUnknown(queue);
                } else if (!reply.equals(Reply.NOTHING)) {
                    judge.onTaken(queue, reply.text(), call);
                }
            }));
        }
    }
}

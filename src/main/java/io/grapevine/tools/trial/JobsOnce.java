package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** In a queue with a strong key, each job is taken once, and none is lost. */
final class JobsOnce extends Judge {

    /** Of so many jobs it remembers that they were taken. Who gets an older one again gets it unnoticed. */
    private static final int MAX_TAKEN = 100_000;

    private static final class Queue {

        /** When each job was brought; 0 while nobody knows whether it was. */
        private final Map<String, Long> brought = new HashMap<>();
        private final Map<String, Long> taken = new LinkedHashMap<>();
        /** How many workers hung up when they had asked: each may have taken a job. */
        private long unknown;
    }

    private final Troubles troubles;
    private final Map<String, Queue> queues = new HashMap<>();

    JobsOnce(Troubles troubles) {
        super("in a queue with a strong key each job is taken once, and none is lost");
        this.troubles = troubles;
    }

    private Queue queue(String name) {
        return queues.computeIfAbsent(name, any -> new Queue());
    }

    /** A client is about to bring a job. */
    synchronized void onSent(String queue, String job) {
        queue(queue).brought.put(job, 0L);
    }

    /** A job was brought, which somebody may have taken already. */
    synchronized void onBrought(String queue, String job, Call call) {
        queue(queue).brought.computeIfPresent(job, (_, before) -> call.beganNanos());
    }

    synchronized void onUnknown(String queue) {
        queue(queue).unknown++;
    }

    synchronized void onTaken(String queue, String job, Call call) {
        checked();
        Queue jobs = queue(queue);
        Long before = jobs.taken.put(job, call.endedNanos());
        boolean isNew = jobs.brought.remove(job) != null;
        if (jobs.taken.size() > MAX_TAKEN) {
            jobs.taken.remove(jobs.taken.keySet().iterator().next());
        }
        if (!isNew && (before == null || !troubles.canLose(queue, before - NothingUndone.SPREAD_NANOS, before))) {
            fault(call.client() + " took " + job + " from " + queue + " at " + call.node() + ", "
                    + (before == null ? "which nobody had enqueued" : "which a worker had taken " + (call.endedNanos() - before) / 1_000_000 + " ms before"));
        }
    }

    /** Compares what is left in a queue with what should be. */
    synchronized void onEnd(String queue, List<String> left) {
        Queue jobs = queue(queue);
        Set<String> missing = new HashSet<>();
        jobs.brought.forEach((job, nanos) -> {
            if (nanos != 0 && !troubles.canLose(queue, nanos, nanos + NothingUndone.SPREAD_NANOS)) {
                missing.add(job);
            }
        });
        left.forEach(missing::remove);
        if (missing.size() > jobs.unknown) {
            fault(missing.size() + " jobs of " + queue + " are lost, among them " + missing.iterator().next() + "; at most " + jobs.unknown
                    + " went to workers that hung up");
        }
    }
}

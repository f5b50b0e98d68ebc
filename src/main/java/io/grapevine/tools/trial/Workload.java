package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/**
 * One kind of thing that clients do. Each client has its own object, which only its thread uses. What it adds follows from the random numbers and the answers, not
 * from the time.
 */
interface Workload {

    /** Whether clients can do it in this form. */
    default boolean isFor(Form form) {
        return form != Form.JAVA;
    }

    /** Adds the commands of one step to what the client sends next. */
    void addTo(Pipeline pipeline, SplittableRandom random);

    /** Adds the reads with which it looks at a node for the last time, when the client has ended and all is quiet. */
    default void addLastReads(Pipeline pipeline) {}

    /** Keys that the trial has to remove one by one, because no list of a node has them. */
    default List<String> leftovers() {
        return List.of();
    }

    /** What is there when the client has ended. */
    default List<Remaining> remaining() {
        return List.of();
    }
}

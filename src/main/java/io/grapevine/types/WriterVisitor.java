package io.grapevine.types;

/** Visits the writers of a value: the entries of its version vector. */
@FunctionalInterface
public interface WriterVisitor {

    /**
     * @param since the timestamp of the writer's first write to the value. Together with {@code run} it identifies the writer
     * @param run the lower half of the writer's origin
     * @param last the timestamp of its last write that the value contains
     */
    void visit(long since, long run, long last);
}

package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;

/** A key that many clients change, or some that they change together, and what they did to it. After some operations, the next one takes its place. For all threads. */
final class SharedKey {

    /** More would take long to judge. */
    static final int MAX_OPERATIONS = 30;

    private final String name;
    private final Object initial;
    private final boolean canBeLost;
    private final List<Operation> operations = new ArrayList<>();
    private int begun;
    private volatile SharedVersions.Version version = SharedVersions.Version.MISSING;

    /** @param initial and {@code canBeLost} as {@link OneOrder#judge} has them */
    SharedKey(String name, Object initial, boolean canBeLost) {
        this.name = name;
        this.canBeLost = canBeLost;
        this.initial = initial;
    }

    String name() {
        return name;
    }

    /** The last version that a client has reported. The key may have a newer one. */
    SharedVersions.Version version() {
        return version;
    }

    void onWritten(SharedVersions.Version written) {
        version = written;
    }

    /** Begins an operation, unless there were enough. */
    synchronized boolean begin() {
        return begun < MAX_OPERATIONS && ++begun > 0;
    }

    /** Notes an operation that has ended, and judges them all after the last one. */
    void end(Operation operation, OneOrder judge) {
        boolean isLast;
        synchronized (this) {
            operations.add(operation);
            isLast = isComplete();
        }
        if (isLast) {
            judge(judge);
        }
    }

    /** Whether all operations have ended, so that no client can see a removal of the key. */
    synchronized boolean isComplete() {
        return operations.size() == MAX_OPERATIONS;
    }

    /** Judges the operations until now. */
    void judge(OneOrder judge) {
        List<Operation> all;
        synchronized (this) {
            all = List.copyOf(operations);
        }
        judge.judge(name, initial, all, canBeLost);
    }
}

package io.grapevine.strong.raft;

import io.microraft.RaftNodeStatus;
import io.microraft.impl.task.RaftNodeStatusAwareTask;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the exceptions that MicroRaft would only log. It goes on after them, with a record half applied or an entry not stored. Here the first one is final: no
 * further task or callback runs, and {@link #check} throws it to the caller of the {@link RaftMember}.
 */
final class RaftFailures {

    /** The body of most tasks. Their public method is final, and catches everything. */
    private static final Method TASK_BODY = taskBody();

    private @Nullable Throwable first;
    private boolean isRemoved;

    private static Method taskBody() {
        try {
            Method body = RaftNodeStatusAwareTask.class.getDeclaredMethod("doRun");
            body.setAccessible(true);
            return body;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("this version of MicroRaft is not supported", e);
        }
    }

    /** Wraps an object that MicroRaft calls, with all interfaces that its class declares. */
    <T> T guard(Class<T> type, T callbacks) {
        Class<?> own = callbacks.getClass();
        return type.cast(Proxy.newProxyInstance(own.getClassLoader(), own.getInterfaces(), (proxy, method, arguments) -> {
            check();
            try {
                return method.invoke(callbacks, arguments);
            } catch (InvocationTargetException e) {
                add(e.getTargetException());
                throw e.getTargetException();
            }
        }));
    }

    /** Runs a task of a Raft node that has this status, and throws if anything in it has failed. */
    void run(Runnable task, Supplier<RaftNodeStatus> status) {
        check();
        try {
            if (task instanceof RaftNodeStatusAwareTask && status.get() != RaftNodeStatus.INITIAL && status.get() != RaftNodeStatus.TERMINATED) {
                TASK_BODY.invoke(task);
            } else {
                task.run();
            }
        } catch (InvocationTargetException e) {
            onLibraryFailure(e.getTargetException());
        } catch (IllegalAccessException | RuntimeException | Error e) {
            onLibraryFailure(e);
        }
        if (status.get() == RaftNodeStatus.TERMINATED) {
            // That must not look like a removal, after which the node would give up its log.
            onLibraryFailure(new IllegalStateException("MicroRaft has stopped after a fatal error"));
        }
        check();
    }

    /** Watches the result of a request. MicroRaft refuses requests with exceptions too, but those have no cause. */
    void watchRequest(CompletableFuture<?> result) {
        result.exceptionally(failure -> {
            if (failure.getCause() != null) {
                onLibraryFailure(failure.getCause());
            }
            return null;
        });
    }

    /** Watches the start of the Raft node, to learn the cause if it fails. */
    void watchStart(CompletableFuture<?> result) {
        result.exceptionally(failure -> {
            onLibraryFailure(failure);
            return null;
        });
    }

    /** The member has applied its own removal. MicroRaft fails on the entries that a leader may have sent behind that one, which is harmless. */
    void onRemoved() {
        isRemoved = true;
    }

    private void onLibraryFailure(Throwable failure) {
        if (!isRemoved) {
            add(failure);
        }
    }

    private void add(Throwable failure) {
        if (first == null) {
            first = failure;
        }
    }

    /** Throws the first failure, if there was one. */
    void check() {
        if (first instanceof Error error) {
            throw error;
        } else if (first != null) {
            throw first instanceof RuntimeException exception ? exception : new IllegalStateException("Raft has failed", first);
        }
    }
}

package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A program that sends random commands, pipelines and transactions to the node on its machine, and reconnects when it has to. */
final class Client {

    private static final long RECONNECT_NANOS = 100 * MILLI;
    private static final int MAX_PIPELINE = 5;

    private final Simulator simulator;
    private final Clients clients;
    private final String name;
    private final Machine machine;
    private @Nullable ClientConnection connection;
    private String lockToken = "none";
    /** False while it waits for replies. */
    private boolean isIdle = true;
    /** Counts the planned requests, so that a new plan replaces the one before. */
    private int planCount;

    Client(Simulator simulator, Clients clients, String name, Machine machine) {
        this.simulator = simulator;
        this.clients = clients;
        this.name = name;
        this.machine = machine;
    }

    /** Sends its next request after this time, unless it is waiting for a reply. */
    void planRequest(long delayNanos) {
        int plan = ++planCount;
        simulator.after(delayNanos, () -> {
            if (plan == planCount && isIdle) {
                request();
            }
        });
    }

    boolean isIdle() {
        return isIdle;
    }

    private void request() {
        Workload workload = clients.nextWorkload();
        if (workload == null) {
            return;
        }
        ClientConnection open = connect();
        if (open == null) {
            planRequest(RECONNECT_NANOS);
        } else if (workload.usesTransactions() && simulator.chance(0.1)) {
            transact(open, workload);
        } else {
            List<Operation> pipeline = new ArrayList<>();
            for (int count = simulator.chance(0.8) ? 1 : simulator.random.nextInt(2, MAX_PIPELINE + 1); count > 0; count--) {
                pipeline.add(workload.next(lockToken));
            }
            send(open, pipeline, this::think);
        }
    }

    private void transact(ClientConnection open, Workload workload) {
        List<Operation> watch = workload.watch();
        send(open, watch, () -> {
            String value = watch.get(watch.size() - 1).reply;
            if (open.isOpen() && value != null && watch.stream().noneMatch(Operation::hasErrorReply)) {
                send(open, List.of(workload.compareAndSet(value)), this::think);
            } else {
                open.close();
                think();
            }
        });
    }

    private void send(ClientConnection open, List<Operation> pipeline, Runnable then) {
        isIdle = false;
        clients.record(pipeline);
        int plan = ++planCount;
        open.send(pipeline, () -> {
            isIdle = true;
            for (Operation operation : pipeline) {
                lockToken = operation.name().equals("LOCK") && !Model.NIL.equals(operation.reply) ? operation.command.get(2) : lockToken;
            }
            then.run();
        });
        long timeoutNanos = clients.nextTimeoutNanos();
        if (timeoutNanos > 0) {
            simulator.after(timeoutNanos, () -> {
                if (plan == planCount) {
                    open.close();
                }
            });
        }
    }

    private void think() {
        planRequest(clients.nextThinkNanos());
    }

    private @Nullable ClientConnection connect() {
        NodeProcess node = machine.process();
        if (node != null && (connection == null || !connection.isOpen()) && clients.mayConnectTo(node)) {
            connection = new ClientConnection(simulator, name, node);
        }
        return connection != null && connection.isOpen() ? connection : null;
    }
}

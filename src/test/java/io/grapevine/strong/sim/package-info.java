/**
 * A deterministic simulation of whole nodes, with strong and merged keys. It runs the shipped code, MicroRaft included,
 * from the bytes of a client's request to the bytes of its reply, on one thread and from one seed. Only threads, clocks
 * and sockets are simulated.
 *
 * <p>Begin with {@code StrongLaws}, then read {@code Plan}, which has the kinds of runs and what each of them checks.
 *
 * <pre>
 * the world    Simulator, SimulatedCluster, Machine, MachineClock, Network, Pipe
 * a node       NodeProcess, SimulatedThread, TimedLoop, SimulatedEventLoop, GossipPort, SimulatedLinks, AcceptedChannel
 * the load     Clients, Client, ClientConnection, Workload, Faults, Nemesis
 * the checks   Run, GroupJudge, Operation, Model, CommandHistory, Trace, LogCapture
 * merged keys  MergedOperator, MergedClients, MergedModel, MergedStep, MergedValues, FeedMirror, MovingPrefixes
 * </pre>
 */
@NullMarked
package io.grapevine.strong.sim;

import org.jspecify.annotations.NullMarked;

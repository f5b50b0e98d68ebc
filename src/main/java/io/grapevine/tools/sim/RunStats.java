package io.grapevine.tools.sim;

/**
 * What was counted and measured in a run.
 *
 * @param events number of simulated events
 * @param simulatedNanos duration of the run on the simulated clock
 * @param formedNanos from the start until all nodes were ready and knew each other
 * @param settledNanos from healing until all nodes were equal and ready and knew each other
 * @param settlingExchanges exchanges started in that time
 * @param faults number of planned faults that happened
 * @param processStarts processes started, including restarts
 * @param refusals processes that the cluster refused
 * @param puts acknowledged puts
 * @param removes acknowledged removes
 * @param datagramsSent datagrams sent
 * @param datagramBytes UDP payload of these datagrams
 * @param streamBytes bytes of frames sent over TCP
 * @param spread nanoseconds until the last replica had a write
 * @param hops the longest path of a write, from replica to replica
 * @param copies how often each key and value was sent for each node that lacked it: all bytes sent from the first write
 *         until all were equal, divided by the bytes put and by all nodes but one; 0 if nothing was put
 * @param farBytesPerWrite all bytes sent from one region to another in that time, probes and comparisons included, divided by the writes; 0 in one region
 * @param farDatagramsPerWrite the same for datagrams
 * @param idleBytesPerSecond UDP payload that each node sent per second without writes and faults; measured in runs that have
 *         neither, and if its limit is set
 * @param suspectedNanos from each crash until a first member suspected it
 * @param deadNanos from each crash until all members that had the process as alive had marked it dead; only for hosts that
 *         stayed down for so long
 * @param falseDeaths how often a live process was marked dead; several members that do so at once count as one
 * @param nodeSeconds run times of all processes, added up
 */
public record RunStats(
        long events,
        long simulatedNanos,
        long formedNanos,
        long settledNanos,
        long settlingExchanges,
        long faults,
        long processStarts,
        long refusals,
        long puts,
        long removes,
        long datagramsSent,
        long datagramBytes,
        long streamBytes,
        Quantiles spread,
        Quantiles hops,
        double copies,
        double farBytesPerWrite,
        double farDatagramsPerWrite,
        Quantiles idleBytesPerSecond,
        Quantiles suspectedNanos,
        Quantiles deadNanos,
        long falseDeaths,
        long nodeSeconds) {}

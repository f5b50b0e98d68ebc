package io.grapevine.redis.command;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.KeySampling;
import io.grapevine.cache.traffic.Sampler;
import io.grapevine.redis.resp.Request;

/** Lets operators see the commands of one event loop: it samples their keys and their durations, and passes them to the slow log and to monitors. */
public final class CommandWatch {

    /** With more arguments, a command does not take constant time any more. */
    private static final int MAX_QUICK_ARGUMENTS = 16;

    private final KeySampling keys;
    private final SlowLog slowLog;
    private final Monitors monitors;
    private final Sampler keySampler = new Sampler();
    private final Sampler timeSampler = new Sampler();

    public CommandWatch(ByteKeyCache cache, SlowLog slowLog, Monitors monitors) {
        this.keys = cache.sampling();
        this.slowLog = slowLog;
        this.monitors = monitors;
    }

    /** To be called each second. */
    public void tick() {
        keySampler.restart();
        timeSampler.restart();
    }

    /** A client has sent a command, and may run it. */
    void onSent(Client client, Command command, Request request) {
        Keys positions = command.keys();
        if (positions == Keys.FIRST) {
            sampleKey(client, command, request, 1, keySampler.next());
        } else {
            for (int key = positions.next(request, 0); key > 0; key = positions.next(request, key)) {
                sampleKey(client, command, request, key, keySampler.next());
            }
        }
        if (monitors.isWatched() && isShown(command)) {
            monitors.onCommand(client, request, false);
        }
    }

    /** A script calls a command, and may do so. Scripts on strong keys run on the leader's thread, which has no tick, so they use the node's sampler. */
    void onCalledByScript(Client client, Command command, Request request) {
        for (int key = command.keys().next(request, 0); key > 0; key = command.keys().next(request, key)) {
            sampleKey(client, command, request, key, keys.traffic().sample());
        }
        if (monitors.isWatched() && isShown(command)) {
            monitors.onCommand(client, request, true);
        }
    }

    /** As in Redis, monitors do not see administrative commands. */
    private static boolean isShown(Command command) {
        return command.access() != Access.ADMIN && command.isSupported();
    }

    private void sampleKey(Client client, Command command, Request request, int index, int weight) {
        if (weight > 0 && usesValues(command) && request.length(index) > 0 && request.length(index) <= ByteKeyCache.MAX_KEY_BYTES) {
            boolean isFirst = index == command.keys().next(request, 0);
            boolean isWrite = command.access() == Access.STORE ? isFirst : command.access() == Access.COPY ? !isFirst : command.access().changes();
            keys.onSample(ByteKeyCache.address(request.database(), request.copy(index)), isWrite, weight, client.isAtLeader() ? null : client.label());
        }
    }

    /** Channels are no keys, a script counts by the commands that it calls, and tools that inspect all keys must not make them look hot. */
    private static boolean usesValues(Command command) {
        return switch (command.group()) {
            case "pubsub", "server", "transactions", Command.SCRIPTING -> false;
            default -> !command.has(CommandFlag.INSPECTS);
        };
    }

    /**
     * Decides whether to time a command. Reading the clock twice takes a quarter as long as a pipelined GET, so commands that take constant time are sampled. All others are
     * always timed, so that the slow log has every slow one.
     *
     * @return for how many calls the duration stands; 0 if the command is not to be timed
     */
    public int timingWeight(Command command, Request request) {
        CommandCounts counts = command.counts();
        // The first calls of a command are all timed. Otherwise a flood of other commands would leave a rare one without any sample.
        boolean isQuickAndFrequent = command.has(CommandFlag.FAST) && request.count() <= MAX_QUICK_ARGUMENTS && counts.calls() >= Sampler.EXACT_COUNT;
        return isQuickAndFrequent && !slowLog.wantsQuickCommands() ? timeSampler.next() : 1;
    }

    public SlowLog slowLog() {
        return slowLog;
    }
}

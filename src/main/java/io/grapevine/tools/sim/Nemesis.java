package io.grapevine.tools.sim;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Injects the faults of the scenario: partitions, crashes, pauses, disconnections and others. */
final class Nemesis {

    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final long MAX_FLAP_NANOS = 500_000_000L;
    private static final long LEAVING_NANOS = 500_000_000L;
    /** If every stream broke, the cluster could never settle. So crashes during streams are limited. */
    private static final int MAX_STREAM_CRASHES = 10;
    /** The other hosts of a large cluster save their map only when they crash. */
    private static final int MAX_SAVING_HOSTS = 16;
    private static final long WRONG_MILLIS = 60_000;

    private final SimulatedHosts cluster;
    private final Faults faults;
    private final RareFaults rareFaults;
    private final SplittableRandom random;
    private final Trace trace;
    private final Set<Host> lost = new LinkedHashSet<>();
    private boolean stopped;
    private int streamCrashes;

    long faultCount;

    Nemesis(SimulatedHosts cluster, SplittableRandom random, Trace trace) {
        this.cluster = cluster;
        this.faults = cluster.scenario.faults();
        this.rareFaults = cluster.scenario.mishaps();
        this.random = random;
        this.trace = trace;
    }

    void begin() {
        if (faults.perMinute() > 0) {
            next();
        }
        if (rareFaults.perMinute() > 0) {
            nextRareFault();
        }
        if (cluster.scenario.regions().regionCuts() > 0) {
            nextRegionCut();
        }
    }

    /** Stops all faults and repairs what is broken. Hosts that are lost for good stay down. */
    void heal() {
        stopped = true;
        cluster.network.partitions.heal(cluster.nanos());
        cluster.corruption.stop();
        cluster.network.links = cluster.network.links.healed();
        cluster.network.regions = cluster.network.regions.healed();
        for (Host host : cluster.hosts) {
            if (host.run == null) {
                startProcess(host);
            } else if (!host.run.node.connected()) {
                whenAwake(host, () -> connect(host));
            }
        }
    }

    /** Names a process that is still about to start or to end after healing; null if there is none. */
    @Nullable String unfinished() {
        for (Host host : cluster.hosts) {
            ProcessRun run = host.run;
            if (run == null && !lost.contains(host)) {
                return host + " has not restarted yet";
            }
            if (run != null && run.leaving) {
                return run + " is leaving";
            }
        }
        return null;
    }

    private void next() {
        long mean = (long) (MINUTE_NANOS / faults.perMinute());
        cluster.events.in(1 + random.nextLong(2 * mean + 1), () -> {
            if (!stopped) {
                faultCount++;
                saveChanges();
                injectFault(random.nextDouble() * faults.perMinute());
                next();
            }
        });
    }

    /** Lets some hosts save their changes, so that a crash finds a snapshot with increments on the disk. */
    private void saveChanges() {
        int count = faults.diskShare() > 0 ? Math.min(MAX_SAVING_HOSTS, cluster.hosts.size()) : 0;
        for (Host host : cluster.hosts.subList(0, count)) {
            if (host.run != null) {
                host.run.diskWriter.save(host.at(cluster.nanos()));
            }
        }
    }

    private void nextRareFault() {
        long mean = (long) (MINUTE_NANOS / rareFaults.perMinute());
        cluster.events.in(1 + random.nextLong(2 * mean + 1), () -> {
            if (!stopped) {
                faultCount++;
                if (random.nextDouble() * rareFaults.perMinute() < rareFaults.fleetRestarts()) {
                    restartAll();
                } else {
                    wrongClock(cluster.hosts.get(random.nextInt(cluster.hosts.size())));
                }
                nextRareFault();
            }
        });
    }

    private void nextRegionCut() {
        long mean = (long) (MINUTE_NANOS / cluster.scenario.regions().regionCuts());
        cluster.events.in(1 + random.nextLong(2 * mean + 1), () -> {
            if (!stopped) {
                faultCount++;
                cutOff(random.nextInt(cluster.scenario.regions().regions()));
                nextRegionCut();
            }
        });
    }

    private void cutOff(int region) {
        BitSet inside = new BitSet();
        BitSet outside = new BitSet();
        for (Host host : cluster.hosts) {
            (cluster.scenario.regions().regionOf(host) == region ? inside : outside).set(host.index);
        }
        long now = cluster.nanos();
        cluster.network.partitions.add(Partitions.between(inside, outside, true), now, now + length(), 0);
        note(cluster.hosts.get(0), "region r" + region + " is cut off: " + inside);
    }

    private void injectFault(double which) {
        Host host = cluster.hosts.get(random.nextInt(cluster.hosts.size()));
        double left = which - faults.partitions();
        if (left < 0) {
            cut(true, 0);
            return;
        }
        left -= faults.oneWayPartitions();
        if (left < 0) {
            cut(false, 0);
            return;
        }
        left -= faults.flappingPartitions();
        if (left < 0) {
            cut(random.nextBoolean(), 1 + random.nextLong(MAX_FLAP_NANOS));
            return;
        }
        left -= faults.crashes();
        if (left < 0) {
            crash(host);
            return;
        }
        left -= faults.pauses();
        if (left < 0) {
            pause(host);
            return;
        }
        left -= faults.disconnections();
        if (left < 0) {
            disconnect(host);
            return;
        }
        leave(host);
    }

    private void cut(boolean bothWays, long flapNanos) {
        BitSet one = new BitSet();
        BitSet other = new BitSet();
        for (Host host : cluster.hosts) {
            (random.nextBoolean() ? one : other).set(host.index);
        }
        long now = cluster.nanos();
        cluster.network.partitions.add(Partitions.between(one, other, bothWays), now, now + length(), flapNanos);
        note(cluster.hosts.get(0), (flapNanos > 0 ? "flapping " : "") + (bothWays ? "partition" : "one-way partition")
                + " from " + one + " to " + other);
    }

    private long length() {
        return 1 + random.nextLong(faults.maxLengthNanos());
    }

    private void crash(Host host) {
        boolean disk = random.nextDouble() < faults.diskShare();
        boolean moves = random.nextDouble() < faults.newAddressShare();
        // Seeds are never lost for good: without any seed, nodes could not find each other.
        boolean forGood = random.nextDouble() < faults.lostForGood() && host.index >= SimulatedHosts.SEEDS;
        if (host.run == null) {
            return;
        }
        note(host, "crash" + (disk ? ", has a disk" : "") + (moves ? ", will move" : "") + (forGood ? ", for good" : ""));
        host.disk = null;
        if (disk) {
            cluster.writeDisk(host);
        }
        cluster.crash(host);
        if (moves) {
            cluster.moveToNewAddress(host);
        }
        if (forGood) {
            lost.add(host);
        } else {
            cluster.events.in(length(), () -> startProcess(host));
        }
    }

    private void restartAll() {
        boolean disks = random.nextBoolean();
        boolean move = random.nextBoolean();
        note(cluster.hosts.get(0), "and all others: crash" + (disks ? ", have disks" : "") + (move ? ", will move" : ""));
        for (Host host : cluster.hosts) {
            if (host.run != null) {
                host.disk = null;
                if (disks) {
                    cluster.writeDisk(host);
                }
                cluster.crash(host);
                cluster.events.in(1 + random.nextLong(LEAVING_NANOS), () -> startProcess(host));
            }
        }
        if (move) {
            for (Host host : cluster.hosts) {
                if (host.run == null) {
                    cluster.moveToNewAddress(host);
                }
            }
        }
    }

    /** Restarts a host with a wrong clock. Seeds are spared, because the first nodes decide which clock is right. */
    private void wrongClock(Host host) {
        long off = SimulatedNodes.MAX_CLOCK_DRIFT_MILLIS + WRONG_MILLIS + random.nextLong(WRONG_MILLIS);
        boolean ahead = random.nextBoolean();
        if (host.index < SimulatedHosts.SEEDS || host.run == null) {
            return;
        }
        note(host, "crash, clock is set wrong");
        host.disk = null;
        cluster.crash(host);
        long wrong = ahead ? off : -off;
        host.wrongMillis += wrong;
        host.clock.setOffsetMillis(host.clock.offsetMillis() + wrong);
        cluster.events.in(1 + random.nextLong(LEAVING_NANOS), () -> startProcess(host));
    }

    /** Crashes, with the configured probability, one of the two processes between which a frame has just arrived. */
    void afterFrame(ProcessRun to, ProcessRun from) {
        if (!stopped && rareFaults.streamCrashes() > 0 && streamCrashes < MAX_STREAM_CRASHES
                && random.nextDouble() < rareFaults.streamCrashes()) {
            streamCrashes++;
            ProcessRun run = random.nextBoolean() ? to : from;
            cluster.events.in(1, () -> {
                if (run.host.run == run && !stopped) {
                    faultCount++;
                    crash(run.host);
                }
            });
        }
    }

    /** Starts a process on the host if none is running. */
    void startProcess(Host host) {
        if (host.run == null && !lost.contains(host)) {
            note(host, "start");
            cluster.start(host);
        }
    }

    /** Restarts a process that ended itself, as Kubernetes does, with the right clock. */
    void onExit(Host host) {
        note(host, "exit");
        host.disk = null;
        cluster.crash(host);
        host.clock.setOffsetMillis(host.clock.offsetMillis() - host.wrongMillis);
        host.wrongMillis = 0;
        cluster.events.in(LEAVING_NANOS + random.nextLong(LEAVING_NANOS), () -> startProcess(host));
    }

    private void pause(Host host) {
        long length = 1 + random.nextLong(faults.maxPauseNanos());
        if (host.run != null) {
            note(host, "pause for " + length / 1_000 + " us");
            cluster.pause(host.run, length);
        }
    }

    private void disconnect(Host host) {
        long length = length();
        ProcessRun run = host.run;
        if (run == null || run.isPaused(cluster.nanos()) || run.leaving) {
            return;
        }
        note(host, "disconnect");
        cluster.disconnect(run);
        cluster.events.in(length, () -> whenAwake(host, () -> connect(host)));
    }

    private void connect(Host host) {
        ProcessRun run = host.run;
        if (run != null && !run.leaving && !run.node.connected()) {
            note(host, "connect");
            cluster.connect(run);
        }
    }

    private void leave(Host host) {
        long length = length();
        ProcessRun run = host.run;
        if (run == null || run.isPaused(cluster.nanos()) || run.leaving) {
            return;
        }
        note(host, "leave");
        cluster.leave(run);
        cluster.events.in(LEAVING_NANOS, () -> {
            if (host.run == run) {
                host.disk = null;
                cluster.crash(host);
                cluster.events.in(stopped ? 1 : length, () -> startProcess(host));
            }
        });
    }

    private void whenAwake(Host host, Runnable action) {
        ProcessRun run = host.run;
        if (run != null && run.isPaused(cluster.nanos())) {
            cluster.events.at(run.pausedUntilNanos, () -> whenAwake(host, action));
        } else {
            action.run();
        }
    }

    private void note(Host host, String what) {
        trace.fault(cluster.nanos(), host.name + " " + what);
    }
}

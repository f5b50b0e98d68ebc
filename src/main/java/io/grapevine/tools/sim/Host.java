package io.grapevine.tools.sim;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import org.jspecify.annotations.Nullable;

/** A simulated machine: its name, address, clocks and disk, and the process that runs on it. */
final class Host {

    final int index;
    final String name;
    final HostClock clock;
    Address address;
    @Nullable ProcessRun run;
    @Nullable Disk disk;
    /** By how much a fault has set the wall clock wrong. */
    long wrongMillis;

    Host(int index, String name, HostClock clock, Address address) {
        this.index = index;
        this.name = name;
        this.clock = clock;
        this.address = address;
    }

    Now at(long nanos) {
        return clock.at(nanos);
    }

    @Override
    public String toString() {
        return name;
    }
}

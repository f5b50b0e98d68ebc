package io.grapevine.tools.trial;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Every node calls the newest version of a function that was loaded, also after a restart. */
final class LibrariesEverywhere extends Judge {

    /**
     * @param loadedNanos when its load was confirmed
     * @param call the last one that has loaded or found it
     */
    private record Version(long number, long loadedNanos, Call call) {}

    private final Troubles troubles;
    /** By the name of the function. */
    private final Map<String, Version> newest = new ConcurrentHashMap<>();

    LibrariesEverywhere(Troubles troubles) {
        super("every node calls the newest function that was loaded");
        this.troubles = troubles;
    }

    /** A node has confirmed a version, which is higher than all before. */
    void onLoaded(String function, long version, Call call) {
        newest.put(function, new Version(version, call.endedNanos(), call));
    }

    /**
     * Judges the answer to an {@code FCALL}. Only trouble since the version was last found is an excuse, so a node that has lost a library in a restart is
     * reported once the cluster is healthy again.
     *
     * @param version 0 if the node has no such function
     */
    void onCalled(String function, long version, Call call) {
        Version known = newest.get(function);
        if (known == null) {
            return;
        }
        checked();
        if (version == known.number) {
            newest.replace(function, known, new Version(version, known.loadedNanos, call));
        } else if (version < known.number && call.beganNanos() - known.loadedNanos > 0) {
            troubles.askLater(known.call.beganNanos(), call.endedNanos(), () -> fault(call.client() + " sent " + call.command() + " to " + call.node()
                    + " and got " + (version == 0 ? "no such function" : "version " + version) + ", but " + known.call.node() + " has version " + known.number));
        }
    }
}

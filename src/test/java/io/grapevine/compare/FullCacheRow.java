package io.grapevine.compare;

/** The figures of {@link FullCacheCommand} that have goals. */
enum FullCacheRow {
    MARKED("marked or failed answers during a mass expiry, %", 0),
    SLOWEST("the slowest call meanwhile, ms", 100),
    EXPIRY_CPU("CPU time for an expiry ÷ for loading an entry", 1),
    RESTART("bytes that a restarted server fetches ÷ its snapshot", 0.01),
    MISSED_BYTES("bytes after missed renewals ÷ after missed overwrites", 1),
    CATCH_UP("throughput of the others during that catch-up ÷ before", 0.9),
    IDLE("CPU time without clients, with expiry ÷ without", 1.5),
    READS("reads and renewals a second ÷ those with 10,000 keys", 0.8),
    EVICTION("new keys a second in a cache that evicts ÷ in an empty one", 0.7);

    final String label;
    final double goal;

    FullCacheRow(String label, double goal) {
        this.label = label;
        this.goal = goal;
    }
}

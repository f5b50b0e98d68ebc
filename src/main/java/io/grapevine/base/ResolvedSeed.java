package io.grapevine.base;

import java.util.List;

/** The addresses of one seed of the config. A name may stand for several nodes, and have two addresses for each. */
public record ResolvedSeed(List<Address> addresses, Source source) {

    /** Where the addresses come from. */
    public enum Source {
        /** The config has the numeric address. */
        CONFIG,
        /** The latest lookup of the name. */
        LOOKUP,
        /** An earlier lookup, because the latest one failed. */
        EARLIER_LOOKUP
    }

    public ResolvedSeed {
        addresses = List.copyOf(addresses);
    }

    /** One seed for each numeric address. */
    public static List<ResolvedSeed> numeric(List<Address> addresses) {
        return addresses.stream().map(address -> new ResolvedSeed(List.of(address), Source.CONFIG)).toList();
    }
}

package io.grapevine.replication.common;

/** The hash by which all nodes rank the members alike, for relays and for the owners of keys. */
public final class Rendezvous {

    private Rendezvous() {}

    /** The finalizer of SplitMix64 (Steele, Lea, Flood, 2014). */
    public static long mix(long bits) {
        long z = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}

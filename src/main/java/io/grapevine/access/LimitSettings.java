package io.grapevine.access;

/**
 * How many requests a second a caller may send. The allowed burst has the same size.
 *
 * @param addressRate for each IPv4 address, and for each /64 of IPv6; 0 for no limit
 * @param tokenRate for each token, over all addresses; 0 for no limit
 */
public record LimitSettings(int addressRate, int tokenRate) {

    public static final LimitSettings NONE = new LimitSettings(0, 0);
}

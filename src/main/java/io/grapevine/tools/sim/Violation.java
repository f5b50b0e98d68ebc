package io.grapevine.tools.sim;

/**
 * An invariant that was violated.
 *
 * @param invariant its name, the same for every violation of the same kind
 * @param text what was seen, and on which node
 * @param atNanos simulated nanoseconds since the beginning
 */
public record Violation(String invariant, String text, long atNanos) {}

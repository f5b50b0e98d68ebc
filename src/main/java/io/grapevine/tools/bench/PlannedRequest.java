package io.grapevine.tools.bench;

/**
 * A request, before it is encoded.
 *
 * @param dueNanos when it is due, by {@link System#nanoTime}; its latency counts from then
 * @param valueBytes size of the value of a put
 * @param counted whether it is part of the results
 */
record PlannedRequest(RequestKind kind, int key, int valueBytes, long dueNanos, boolean counted) {}

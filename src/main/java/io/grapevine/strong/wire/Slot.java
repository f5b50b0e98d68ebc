package io.grapevine.strong.wire;

/**
 * Where the reply to a request is remembered. A node has one request open in a slot at a time, and numbers them in rising order, so a request
 * also says that the replies to all earlier ones in its slot have arrived.
 *
 * @param run a random number of the process that has sent the request
 */
public record Slot(long run, int index) {}

package io.grapevine.crdt;

/**
 * The last touch of an entry that has expired and is gone. A replica that has missed it still has the earlier TTL,
 * which may be longer.
 *
 * @param touch as {@link Entry#touch}
 */
public record ExpiredTouch(Dot dot, long touch) {}

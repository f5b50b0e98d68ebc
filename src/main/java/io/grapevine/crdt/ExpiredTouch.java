package io.grapevine.crdt;

/** The last touch of an entry that has expired and is gone. A replica that has missed it still has the earlier TTL, which may be longer. */
public interface ExpiredTouch {

    Dot dot();

    /** As {@link Entry#touch}. */
    long touch();
}

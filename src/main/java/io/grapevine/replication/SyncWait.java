package io.grapevine.replication;

/** A {@link PendingReply} under the name that the released API of the driver has. */
public final class SyncWait extends PendingReply {}

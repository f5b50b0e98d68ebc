package io.grapevine.replication;

import io.grapevine.replication.send.PendingReply;

/** A {@link PendingReply} under the name that the released API of the driver has. */
public final class SyncWait extends PendingReply {}

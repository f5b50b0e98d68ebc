/**
 * Reads a backup for {@code grapevine restore}, on the operator's machine (docs/BACKUP.md). Begin with {@link io.grapevine.tools.restore.SavedKeys}.
 *
 * <h2>The client reads the file, and the nodes only see writes</h2>
 * A running cluster cannot merge a snapshot as a starting node does: the dots of deleted keys are dead, and the Raft log has moved on. So each key is written
 * anew, as by any client. A node needs neither a disk nor memory for the file, and a restore that has stopped is simply run again.
 *
 * <p>The file is read three times: to verify its checksums, to decode it and find the keys that it has more than once, and to send it. Only hashes of keys stay
 * in memory, and the versions of a key until its last one has been read.
 */
@NullMarked
package io.grapevine.tools.restore;

import org.jspecify.annotations.NullMarked;

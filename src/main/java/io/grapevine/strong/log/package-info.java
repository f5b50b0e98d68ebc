/** The Raft log and its checkpoints on disk, and their recovery at a start. */
@NullMarked
package io.grapevine.strong.log;

import org.jspecify.annotations.NullMarked;

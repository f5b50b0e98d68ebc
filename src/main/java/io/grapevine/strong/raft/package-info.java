/** The adapters for MicroRaft, with a workaround for each of its known faults. No other package names that library. */
@NullMarked
package io.grapevine.strong.raft;

import org.jspecify.annotations.NullMarked;

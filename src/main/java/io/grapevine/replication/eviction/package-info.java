/** Keeps the entries within the memory limit, in the same way on all nodes. */
@NullMarked
package io.grapevine.replication.eviction;

import org.jspecify.annotations.NullMarked;

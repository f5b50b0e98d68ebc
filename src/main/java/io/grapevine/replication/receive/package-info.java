/** Merges what peers send, and fetches or serves the entries that were only announced. */
@NullMarked
package io.grapevine.replication.receive;

import org.jspecify.annotations.NullMarked;

/** Confirms with the peers that expired entries were not renewed elsewhere. */
@NullMarked
package io.grapevine.replication.expiry;

import org.jspecify.annotations.NullMarked;

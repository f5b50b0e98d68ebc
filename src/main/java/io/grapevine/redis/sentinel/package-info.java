/** The sentinel port, which tells Redis clients the node that they should use. It shows no data, and needs no token. docs/FAILOVER.md is its manual. */
@NullMarked
package io.grapevine.redis.sentinel;

import org.jspecify.annotations.NullMarked;

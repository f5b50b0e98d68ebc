/** The protocol of Redis, without its commands: reads requests, and writes replies and errors. */
@NullMarked
package io.grapevine.redis.resp;

import org.jspecify.annotations.NullMarked;

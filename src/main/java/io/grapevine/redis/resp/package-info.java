/** The protocol of Redis, without its commands: reads requests, writes replies and errors, and parses replies. */
@NullMarked
package io.grapevine.redis.resp;

import org.jspecify.annotations.NullMarked;

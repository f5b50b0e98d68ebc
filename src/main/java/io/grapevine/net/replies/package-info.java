/** Parses replies in the Redis protocol, for all code that is a client of a Redis server or of the node's own commands. */
@NullMarked
package io.grapevine.net.replies;

import org.jspecify.annotations.NullMarked;

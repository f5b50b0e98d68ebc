/** Consumer groups of streams, as notes in their values. */
@NullMarked
package io.grapevine.redis.stream;

import org.jspecify.annotations.NullMarked;

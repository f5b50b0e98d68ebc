/**
 * {@code EVAL} and {@code FCALL}: scripts, libraries of functions, and the commands that they call.
 */
@NullMarked
package io.grapevine.redis.scripts;

import org.jspecify.annotations.NullMarked;

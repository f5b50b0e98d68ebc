/**
 * The threads of programs that use the cache: the pools that run blocking loaders, waiting for synced writes, the warning against waiting on
 * an event loop, back-pressure, and the name of the caller that a thread works for.
 */
@NullMarked
package io.grapevine.cache.threads;

import org.jspecify.annotations.NullMarked;

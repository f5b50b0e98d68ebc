/**
 * What the connections of one event loop share, for HTTP and Redis alike: the scheduler and the batches of writes, and
 * the queue of scans. Each object is used only on its own event loop.
 */
@NullMarked
package io.grapevine.cache.eventloop;

import org.jspecify.annotations.NullMarked;

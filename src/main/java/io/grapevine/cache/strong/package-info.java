/**
 * The strong keys as the cache and the network interfaces see them: which keys are strong, read barriers, and how many members hold a write.
 * The Raft log itself is in {@code io.grapevine.strong}.
 */
@NullMarked
package io.grapevine.cache.strong;

import org.jspecify.annotations.NullMarked;

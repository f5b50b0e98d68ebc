/**
 * Keys that live elsewhere than on each node: strong ones, which the leader writes, and those whose values other servers have.
 */
@NullMarked
package io.grapevine.redis.places;

import org.jspecify.annotations.NullMarked;

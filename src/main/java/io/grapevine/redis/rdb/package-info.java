/** The format in which Redis dumps a value ({@code DUMP}, {@code RESTORE}). */
@NullMarked
package io.grapevine.redis.rdb;

import org.jspecify.annotations.NullMarked;

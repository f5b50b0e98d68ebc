/** How stored entries become the values that clients see: the copies of a value merged into one, its text, its content type and its deadline. */
@NullMarked
package io.grapevine.cache.values;

import org.jspecify.annotations.NullMarked;

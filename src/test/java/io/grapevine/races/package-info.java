/** Searches short stories of concurrent requests for results that a single server could not give. */
@NullMarked
package io.grapevine.races;

import org.jspecify.annotations.NullMarked;

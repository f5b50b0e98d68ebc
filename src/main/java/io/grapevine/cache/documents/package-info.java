/** Operations on JSON documents: paths, the steps of a patch, and the difference between two versions. Nothing here reads or writes the map. */
@NullMarked
package io.grapevine.cache.documents;

import org.jspecify.annotations.NullMarked;

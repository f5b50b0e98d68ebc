/** What operators ask a node beyond its entries: the state of its cluster, and which node wrote each part of a document. */
@NullMarked
package io.grapevine.cache.admin;

import org.jspecify.annotations.NullMarked;

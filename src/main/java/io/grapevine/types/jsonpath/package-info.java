/**
 * Finds parts of a JSON tree by a path: {@link io.grapevine.types.jsonpath.JsonPath} reads JSONPath as RFC 9535 defines it, and the older spelling of Redis clients. It
 * knows no JSON library: {@link io.grapevine.types.jsonpath.JsonTree} is all that it asks of a tree.
 *
 * <p>Regular expressions in paths are those of RFC 9485, with the usual additions. {@link io.grapevine.types.jsonpath.Regex} matches them in a time that grows with
 * the text and not with what an expression can do. RE2/J would do so, too, but it has no limit for nested repetitions, and would be a dependency for two
 * functions.
 */
@NullMarked
package io.grapevine.types.jsonpath;

import org.jspecify.annotations.NullMarked;

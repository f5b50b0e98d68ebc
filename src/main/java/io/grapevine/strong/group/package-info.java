/** Which nodes vote, which group a node follows, and the feed by which it gets the state. Begin with {@code GroupRules}. */
@NullMarked
package io.grapevine.strong.group;

import org.jspecify.annotations.NullMarked;

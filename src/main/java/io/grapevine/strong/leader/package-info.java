/** What a node does as the leader of one term: it runs requests, and turns their effects into records. Begin with {@code Leader}. */
@NullMarked
package io.grapevine.strong.leader;

import org.jspecify.annotations.NullMarked;

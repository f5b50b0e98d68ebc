/** The peers, their queues of deltas, and the replies that wait for them. */
@NullMarked
package io.grapevine.replication.send;

import org.jspecify.annotations.NullMarked;

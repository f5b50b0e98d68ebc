package io.grapevine.tools.trial;

import org.jspecify.annotations.Nullable;

/**
 * A command that was sent.
 *
 * @param reply null if there is none, or if the node could not do it now: then it may have been done or not
 */
record Call(Command command, TestedNode node, String client, long beganNanos, long endedNanos, @Nullable Reply reply) {}

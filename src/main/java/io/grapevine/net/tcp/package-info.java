/** The TCP connections between nodes. They carry frames, for data that does not fit into a datagram. */
@NullMarked
package io.grapevine.net.tcp;

import org.jspecify.annotations.NullMarked;

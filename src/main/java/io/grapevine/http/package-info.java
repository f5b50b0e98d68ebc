/**
 * The HTTP port. Reads go straight to the map without a lock, writes through the driver's critical section.
 *
 * <p>This package opens the port and passes each request on, and each package within it uses only those below:
 *
 * <pre>
 * node        what a node says of itself, its cluster and its log, and the console
 * dialects    the interfaces of other caches, and Redis over HTTP
 * blobs       blobs, in parts
 * feed        changes, for clients that follow them
 * connection  connections, from their first byte to their end
 * fast        plain reads and writes, ahead of Vert.x
 * entries     entries, atomic keys and locks
 * guard       who may send a request, and with what input
 * exchange    one request and its response, and what all of an event loop share
 * syntax      request targets, headers and JSON
 * </pre>
 */
@NullMarked
package io.grapevine.http;

import org.jspecify.annotations.NullMarked;

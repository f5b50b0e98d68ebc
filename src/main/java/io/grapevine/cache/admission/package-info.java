/**
 * The start of a request: whether it runs, waits or is refused. {@code Admission} decides that for HTTP, Redis, Java
 * and the simulators, and its comment is the table of rules. {@code threads.RequestWait} owns the end of a request.
 *
 * <p>Each interface has one subclass of {@code PendingRequest}, which describes its requests and words their refusals.
 * Routes and commands only declare their {@code KeyUse}, so a new rule reaches all of them at once. Nothing here knows
 * Vert.x or a socket.
 */
@NullMarked
package io.grapevine.cache.admission;

import org.jspecify.annotations.NullMarked;

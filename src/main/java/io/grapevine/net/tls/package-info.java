/**
 * What the ports for clients have in common: certificates and keys in PEM files, also for clients, the options of their connections, and the limits of
 * their number and memory.
 */
@NullMarked
package io.grapevine.net.tls;

import org.jspecify.annotations.NullMarked;

/**
 * The operations of clients on a node: read, write, remove, list and explain entries. Every network interface calls this package.
 * Results and refusals are values; nothing here depends on HTTP.
 *
 * <p>This package has the types that programs are compiled against, and the classes that both implement and use those types. The packages within it are not for
 * programs. Each uses only those below it:
 *
 * <pre>
 * admin        the state of the cluster, and who wrote what, for operators
 * eventloop    batches of writes, delayed answers and scans of one event loop
 * (this one)   Cache for programs, ByteKeyCache for network interfaces, and what they return
 * strong       which keys are strong, and read barriers
 * documents    paths, patches and differences of JSON documents
 * values       from stored entries to the values that clients see
 * keys         keys as text, and search in keys
 * threads      the threads of loaders, and waiting in the threads of programs
 * </pre>
 */
@NullMarked
package io.grapevine.cache;

import org.jspecify.annotations.NullMarked;

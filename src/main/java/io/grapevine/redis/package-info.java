/**
 * The Redis port: commands of the Redis protocol on the same entries as HTTP. docs/REDIS.md says how they differ from those of Redis.
 *
 * <p>This package has the port and its connections, and each package within it uses only those below:
 *
 * <pre>
 * sentinel   the sentinel port
 * server     commands about the node, its settings and its clients, and transactions
 * places     keys that live elsewhere: strong ones, and those of other servers
 * scripts    EVAL, and functions
 * messages   publish and subscribe, and news of changed keys
 * values     strings, hashes, lists, sets, sorted sets and streams
 * command    what a command is, the table that finds it by name, and who sends it
 * </pre>
 *
 * Each class with commands lists them in its method {@code addTo}: {@code ZINCRBY} is in {@code values/SortedSetCommands}.
 *
 * <h2>Decision 29: the Redis protocol has a port and a codec of its own</h2>
 * Strings of Redis clients are plain entries, the same as over HTTP. What merges is a value that merges (package {@code types}),
 * and what needs one order on all nodes is refused. {@code INCR} is not built from a read and a write: two nodes would each write their own sum, and
 * one increment would be lost.
 *
 * <ul>
 * <li><b>The codec makes no object for an argument.</b> Commands stay in the buffer that they arrived in, and only what the map stores is copied.
 *     netty-codec-redis makes an object for each part, and commands, limits and errors would still be ours.
 * <li><b>Short writes share the node's lock</b>, as puts over HTTP (http.FastPath) do. {@code EncodedEdit} changes a number or an element in the
 *     bytes of its value.
 * <li><b>Entries of pipelined commands are loaded together</b> ({@code ReadAhead}). Among a million entries, most of a {@code GET} is waiting for
 *     memory. With many reads on their way at once, it takes 0.7 times as long.
 * <li><b>Reads take no lock, and still see a transaction as one step</b>: a number that is odd while one runs tells them to wait.
 * <li><b>The cursor of {@code SCAN} is a position in the order of hashes</b>, so the node remembers nothing, and the next call may go to another
 *     node. It has 53 bits, because some clients hold it as a floating-point number.
 * </ul>
 *
 * <p><b>A port of its own.</b> Clients of Redis can be told from HTTP by their first byte, but firewalls and limits could not treat them
 * differently.
 *
 * <p><b>Cost.</b> Answers have to be those of Redis, down to the texts that clients look for. {@code RedisServerLaws} compares them with a real
 * server for random commands.
 */
@NullMarked
package io.grapevine.redis;

import org.jspecify.annotations.NullMarked;
/**
 * Runs Lua scripts of clients: {@link io.grapevine.redis.lua.LuaSandbox} keeps them from everything but their arguments and the functions that they are
 * given, and {@link io.grapevine.redis.lua.ScriptLimits} ends those that take too much. It knows nothing of Redis or of entries.
 *
 * <h2>Decision 31: scripts of Redis clients: LuaJ in a sandbox of our own</h2>
 * Lock libraries, rate limiters and session stores send scripts in Lua 5.1. A script runs with the node's lock held, so it must be small, and must
 * reach nothing but entries.
 *
 * <p><b>LuaJ compiles and interprets</b>, and calls a hook before each instruction, which can count and see the values. It is old and gets no
 * updates. Its libraries take any time and memory, coroutines are threads, bytecode can break the interpreter, and some long strings have equal
 * hashes. So all functions but those of {@code math} are ours, and the classes of the package {@code lua} say which fault each of them closes off.
 *
 * <ul>
 * <li><i>Luna</i> runs Lua 5.3, in which {@code 10 / 2} is {@code 5.0}. Scripts that build keys from numbers would use other keys than in Redis.
 * <li><i>Libraries around the C interpreter</i> bring native code into the process that holds the data.
 * </ul>
 *
 * <p><b>Cost.</b> {@code goto} is a reserved word, as in Lua 5.2. Errors of the language have other words than in Redis. {@code <} between texts
 * takes letters outside ASCII for smaller than all others; {@code table.sort} does not.
 *
 * <p><b>A script ends at a time limit</b> ({@code ScriptLimits}), and its caller undoes it. Redis lets a script run on and answers others with
 * {@code BUSY}; here, other nodes would take this one for dead. A limit of steps would end a script in the same place on any machine, but a step takes
 * between a nanosecond and a millisecond, so no number both lets real scripts finish and bounds the time.
 *
 * <p><b>Locks.</b> For keys that begin with a text in {@code redis.atomic}, a script runs on a copy of the atomic key (package atomic), which is
 * written if the key still has that version; otherwise the script runs again. So each library works that uses one key for a lock, whatever its
 * script looks like. To know scripts by their text fails with the next version of a library. The locks of {@code /v1/locks} have a token that
 * clients of Redis cannot name, and a ttl of at least a second.
 */
@NullMarked
package io.grapevine.redis.lua;

import org.jspecify.annotations.NullMarked;

/**
 * An HTTP load generator for running nodes. It uses none of the node's code, except for durations and addresses.
 *
 * <h2>Decision 17: a load generator of our own, and comparisons by processor time</h2>
 *
 * <h3>{@code bench} has its own HTTP client</h3>
 * An HTTP library decides for itself when to open, share and retry connections, so pipelining and latencies would not mean what they say. A pool
 * would hide a stalled node behind a healthy one.
 *
 * <ul>
 * <li><b>A fixed schedule.</b> With a rate, request k is due at start + k / rate, and its latency counts from then. So a server that stalls cannot
 *     hide the requests that would have shown it (coordinated omission). What found no room is reported as unsent.
 * </ul>
 *
 * <h3>Comparisons with other servers use processor time</h3>
 * On shared cores, requests per second show which process was allowed to run. Processor time of a request varies by a tenth where requests per
 * second double. So {@code src/test/java/io/grapevine/compare} runs the servers as processes in turns, and takes the median of the ratios of all
 * rounds.
 *
 * <ul>
 * <li>Time of the JIT compilers is left out for all JVMs alike: they work for minutes on a slow machine, for no request in particular.
 * <li>The load comes from <a href="https://github.com/wg/wrk">wrk</a> and {@code redis-benchmark}, because a server's own load generator convinces
 *     nobody. Latencies come from {@code bench --rate}, because wrk waits for each answer before it sends again.
 * <li>Keys are random ones of a million. With few, all entries are in the processor's cache, which no user's are.
 * </ul>
 */
@NullMarked
package io.grapevine.tools.bench;

import org.jspecify.annotations.NullMarked;

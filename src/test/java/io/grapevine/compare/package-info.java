/**
 * Compares Grapevine with a bare Vert.x server, which is the upper limit, and with Redis. Each runs in its own process, and
 * they are measured in turns. docs/contributing/BENCHMARKS.md has the commands and results.
 *
 * <h2>Targets</h2>
 * Figures that docs/contributing/BENCHMARKS.md has without a target have none. Ratios are requests for each second of processor time.
 *
 * <ul>
 * <li>{@code three}, as nodes divided by a Redis with two replicas: processor time 1.25 at a steady load, 1.2 for single SETs, 1.5 for pipelined ones, and 2.5 for pipelined
 *     INCR; 2 for the p99 and p99.9 of GET; resident memory 2 with a million entries, and 1.3 with ten million.
 * <li>{@code zones}: a page in a third of the time of reading from Valkey's primary, without stale reads. {@code failover}: no lost write on strong keys.
 *     {@code embedded}: get and put ahead of Hazelcast and Infinispan.
 * <li>{@code warm-start}: a p99 of GET under 50 ms in a node's first five seconds, for at most 10 s more until it is ready. {@code http-three}: 0.4 of the requests
 *     a second of a bare Vert.x server.
 * <li>{@code http-peers}, requests a second with 10 % writes and with only writes: 4.4 and 4.5 times those of
 *     Infinispan, and 1.5 and 0.9 times those of Webdis. Of Webdis' rate also: read and renew 0.75, count 0.6, and a PUT of 20 KB 0.35. A round trip of
 *     1 ms between the nodes leaves 0.8 of that last rate. The processor time of a PUT grows no faster than its size.
 * <li>{@code full-cache}: {@link io.grapevine.compare.FullCacheRow} has the goals, and a rolling restart gives no failed call and no wrong login.
 * <li>{@code batch}, processor time: a batch of 20 reads 0.25 of 20 GETs, and a batch of 200 10 times one of 20.
 * <li>{@code http}, against a bare Vert.x server: GET 0.95, 16 pipelined 0.80; PUT at one of three nodes 0.60. A token costs at most 5 %.
 * <li>{@code redis}, against redis-server, single and 16 pipelined: GET 1.0 and 1.2; SET 1.0; INCR and HSET 0.95 and 0.9; LPUSH 0.95 and 0.8; SADD and ZADD 0.95 and
 *     0.7. A SET into a full cache 0.8.
 * <li>{@code web}, against a loop in C: 0.85, and 0.70 if pipelined.
 * <li>{@code pauses}: event loops are over 10 ms late in at most 1 of 1,000 checks.
 * <li>{@code growth}: with 10,000,000 entries, a GET takes at most 1.5 times as long as with 10,000.
 * <li>{@code start}, processor time until a node listens: 2.0 s; with the start script from the second time on 1.2 s, and 0.8 s on JDK 25.
 * <li>{@code memory} and {@code collections}: as much as Redis takes; for a hash with 10 fields 1.5 times as much.
 * <li>{@code strong}: no more processor time than the previous release. {@code strong-memory}: no more than a merged entry. {@code strong-join}: no client waits
 *     for more than 50 ms.
 * <li>{@code strong-restart}: no error, no wait above 1 s, and no term beyond the handovers. {@code slow-disk}: a failover within 4 s with syncs of 400 ms, and
 *     a leader with syncs of 1.2 s. {@code bullmq}: at most 3 times as long as redis-server.
 * <li>{@code disk}: 10 GB a day at one change a second, 4 bytes written for each one changed, 2 s lost in a crash, 0.9
 *     of the writes without a disk, and a start in twice the time of one from a snapshot.
 * <li>{@code hits}: the better of an exact LRU and Caffeine, less 1, and more than both on average.
 * <li>{@code replicate}, with all that the nodes can take: a write is shown after 100 ms (p99), and all nodes are equal 2 s after the last one.
 * <li>{@code cluster}: a killed process is marked dead within 10 s, and one that was stopped is ready 2 s after it goes on. {@code restarts}: no write is lost.
 * <li>{@code join}: 3.0 times the time of a bare copy, and reads at the node that sends take 5 ms more (p99).
 * <li>{@code heal}: 66, 346 and 28,066 kB for 1, 1,000 and 100,000 differing entries.
 * <li>Simulated clusters: each value is sent 1.3 times for each node that lacked it, above 16 members 1.6 times; an idle node sends at most 400 bytes a second.
 * <li>{@code lists}: a page of ten keys takes 1 ms, and a PUT of a new key has 0.97 of its speed where keys are listed. {@code collections}: a change among 100,000
 *     members takes at most 3 times the time of redis-server.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package io.grapevine.compare;

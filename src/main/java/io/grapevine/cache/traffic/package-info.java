/**
 * What clients do with a node, for its operators: the latency of commands, hot keys, usage by prefix, and the commands themselves. docs/MONITORING.md explains the figures.
 *
 * <p>Everything here has a fixed upper size, whatever clients send, and costs a request almost nothing:
 *
 * <ul>
 * <li><b>Requests are sampled</b> ({@code Sampler}). A quiet node counts every request, and a busy one under 2,000 a second.
 * <li><b>Keys are counted in a sketch</b> ({@code KeySketch}), which finds the hot keys and also gives unbiased sums for any prefix. Entries need no counter of their own.
 * <li><b>Prefixes are found when somebody asks</b> ({@code PrefixTree}), in a sample of the entries. A counter for each prefix would slow down every write, and would have
 *     to know the prefixes in advance.
 * <li><b>Nodes exchange nothing until somebody asks.</b> Then each sends a {@code TrafficReport}, and {@code ClusterTraffic} adds them up.
 * </ul>
 */
@NullMarked
package io.grapevine.cache.traffic;

import org.jspecify.annotations.NullMarked;

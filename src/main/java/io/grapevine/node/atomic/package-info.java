/**
 * What atomic keys and locks are, and what each operation does to them. These are plain values and pure functions. The Raft log stores and orders them: see
 * {@code strong.AtomicService}.
 */
@NullMarked
package io.grapevine.node.atomic;

import org.jspecify.annotations.NullMarked;

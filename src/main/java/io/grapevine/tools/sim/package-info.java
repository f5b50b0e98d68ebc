/**
 * Simulates whole clusters in one thread. The nodes run the production code and exchange real bytes over a simulated
 * network; the clock jumps from event to event. After every event an oracle checks the guarantees. The same seed gives the
 * same run on every JVM.
 */
@NullMarked
package io.grapevine.tools.sim;

import org.jspecify.annotations.NullMarked;

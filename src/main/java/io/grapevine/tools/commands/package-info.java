/** The command line: {@code Main}, the commands that run nodes, the benchmark and the simulator, and the formats of their logs. */
@NullMarked
package io.grapevine.tools.commands;

import org.jspecify.annotations.NullMarked;

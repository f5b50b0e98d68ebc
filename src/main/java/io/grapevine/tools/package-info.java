/**
 * The command line ({@code commands}), and the programs behind it: the client commands ({@code cli}), the benchmark ({@code bench}), the trial ({@code trial}), import and
 * export ({@code transfer}), the reader of backups ({@code restore}), and the simulator ({@code sim}). A running node uses none of them.
 */
@NullMarked
package io.grapevine.tools;

import org.jspecify.annotations.NullMarked;

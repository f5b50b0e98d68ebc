/** The settings, outputs and small tools that all parts of replication share. */
@NullMarked
package io.grapevine.replication.common;

import org.jspecify.annotations.NullMarked;

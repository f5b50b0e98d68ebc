/**
 * What operators ask of a running node: reload, backup and restore ({@code admin}), metrics ({@code metrics}), the audit log ({@code history}), and the comparison of all
 * nodes' values ({@code verify}).
 */
@NullMarked
package io.grapevine.ops;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/**
 * {@code tapdb migrate}: moves a running cluster into another, MongoDB or TapDB at either end.
 * {@link io.tapdb.tools.migrate.MigrateCommand} has the commands.
 *
 * <p>Bottom up: {@code side} talks to a cluster, {@code catalog} compares definitions, {@code feed}
 * reads changes, {@code data} reads and computes documents, {@code state} is what the target keeps
 * of a move, {@code move} copies and follows, and {@code verify} compares.
 */
package io.tapdb.tools.migrate;

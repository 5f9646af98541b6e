// SPDX-License-Identifier: Apache-2.0
/**
 * What a move keeps in its target, in the database {@code tapdb_migrate}; {@link
 * io.tapdb.tools.migrate.state.Ledger} reads and writes it. It has no URI and no password.
 */
package io.tapdb.tools.migrate.state;

// SPDX-License-Identifier: Apache-2.0
/**
 * Copies and follows. {@link io.tapdb.tools.migrate.move.Mover} is the loop, and says why the two
 * do not disturb each other.
 */
package io.tapdb.tools.migrate.move;

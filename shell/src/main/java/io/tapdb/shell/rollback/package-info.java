// SPDX-License-Identifier: Apache-2.0
/**
 * {@code tapdb rollback}: lists, shows and puts back the writes that rollbacks removed from a
 * member. Start with {@link io.tapdb.shell.rollback.RollbackCommand}; {@code SavedRollback} finds
 * the files, and {@code Restorer} applies their changes.
 */
package io.tapdb.shell.rollback;

// SPDX-License-Identifier: Apache-2.0
/**
 * The audit log: who logged in, who was refused, and who changed users, definitions or settings.
 *
 * <p>{@link io.tapdb.replica.auth.audit.Audit} puts events together and filters them; {@code
 * CommandEvents} says which events a command is.
 */
package io.tapdb.replica.auth.audit;

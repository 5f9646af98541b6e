// SPDX-License-Identifier: Apache-2.0
/**
 * Tells who a connection is. Start at {@link io.tapdb.replica.auth.access.AccessControl}, which the
 * rest of the node asks; {@link io.tapdb.replica.auth.access.Logins} holds the conversations with
 * clients, and {@link io.tapdb.replica.auth.access.Authors} checks work that goes on without one.
 */
package io.tapdb.replica.auth.access;

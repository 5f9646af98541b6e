// SPDX-License-Identifier: Apache-2.0
/**
 * Tells who a connection is. Start at {@link io.tapdb.replica.access.AccessControl}, which the rest
 * of the node asks; {@link io.tapdb.replica.access.Logins} holds the conversations with clients,
 * and {@link io.tapdb.replica.access.Authors} checks work that goes on without one.
 */
package io.tapdb.replica.access;

// SPDX-License-Identifier: Apache-2.0
/**
 * Tells who a connection is. Start at {@link io.tapdb.replica.access.AccessControl}, which the rest
 * of the node asks; {@link io.tapdb.replica.access.Logins} holds the conversations with clients.
 */
package io.tapdb.replica.access;

// SPDX-License-Identifier: Apache-2.0
/**
 * Tells who a connection is. Start at {@link io.tapdb.replica.access.AccessControl}, which the rest
 * of the node asks.
 */
package io.tapdb.replica.access;

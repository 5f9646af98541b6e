// SPDX-License-Identifier: Apache-2.0
/**
 * Who a client is and what it may do, as immutable values. Start at {@link
 * io.tapdb.replica.identity.Identity}; {@link io.tapdb.replica.identity.Grants} says which
 * resources a privilege covers.
 */
package io.tapdb.replica.identity;

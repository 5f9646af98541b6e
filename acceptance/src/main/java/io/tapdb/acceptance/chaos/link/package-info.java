// SPDX-License-Identifier: Apache-2.0
/**
 * Clients of two sets with links between them. {@link io.tapdb.acceptance.chaos.link.Orders} writes
 * to an origin; {@link io.tapdb.acceptance.chaos.link.Copies}, {@link
 * io.tapdb.acceptance.chaos.link.Clones} and {@link io.tapdb.acceptance.chaos.link.Replica} read
 * and check what arrives in the other set.
 */
package io.tapdb.acceptance.chaos.link;

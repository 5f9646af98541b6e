// SPDX-License-Identifier: Apache-2.0
/**
 * The set behind the API, loaded with the nodes in their class loader and not for use by programs.
 * Start at {@link io.tapdb.embedded.set.GuestSet}.
 */
package io.tapdb.embedded.set;

// SPDX-License-Identifier: Apache-2.0
/**
 * Logins, privileges, TLS and the login of members, on real processes with the official driver.
 * {@link io.tapdb.acceptance.access.SecuredNodes} starts them.
 */
package io.tapdb.acceptance.access;

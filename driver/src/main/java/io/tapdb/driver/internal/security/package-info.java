// SPDX-License-Identifier: Apache-2.0
/**
 * How the client logs in.
 *
 * <p>A {@link io.tapdb.driver.internal.security.Login} is the conversation at the start of each
 * stream, for one {@link io.tapdb.driver.internal.security.Credential}; {@code ScramExchange}
 * computes its SCRAM messages.
 */
package io.tapdb.driver.internal.security;

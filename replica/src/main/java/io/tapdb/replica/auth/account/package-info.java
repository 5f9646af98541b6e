// SPDX-License-Identifier: Apache-2.0
/**
 * Users and roles as they are stored, the built-in roles, and the rules for changing them. {@link
 * io.tapdb.replica.auth.account.UserDirectory} is all of them at one moment; {@link
 * io.tapdb.replica.auth.account.UserEdits} and {@link io.tapdb.replica.auth.account.RoleEdits}
 * change them.
 */
package io.tapdb.replica.auth.account;

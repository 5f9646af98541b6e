// SPDX-License-Identifier: Apache-2.0
/**
 * Compares the two sides while the origin takes writes; start at {@link
 * io.tapdb.tools.migrate.verify.Verification}.
 */
package io.tapdb.tools.migrate.verify;

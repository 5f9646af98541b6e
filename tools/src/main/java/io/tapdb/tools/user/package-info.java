// SPDX-License-Identifier: Apache-2.0
/**
 * {@code tapdb user reset}: {@code ResetCommand} leaves a {@link io.tapdb.server.user.ResetFile} in
 * the data directory of a stopped node, which reads it at its next start.
 */
package io.tapdb.tools.user;

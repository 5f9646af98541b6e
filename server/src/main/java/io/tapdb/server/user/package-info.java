// SPDX-License-Identifier: Apache-2.0
/**
 * What an operator can ask about users without a connection: the first user by the environment, and
 * a new password by the file that {@code tapdb user reset} leaves in the data directory.
 */
package io.tapdb.server.user;

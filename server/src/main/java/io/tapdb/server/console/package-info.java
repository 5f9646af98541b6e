// SPDX-License-Identifier: Apache-2.0
/**
 * The node's side of the console: {@link io.tapdb.server.console.ConsoleFiles} serves the page,
 * which is among the resources of this package, and {@link io.tapdb.server.console.ConsoleApi} the
 * replies of the fixed commands that it shows.
 */
package io.tapdb.server.console;

// SPDX-License-Identifier: Apache-2.0
/**
 * The settings of a node: {@link io.tapdb.server.config.ServerOptions}, the {@link
 * io.tapdb.server.config.ConfigFile} they may come from, and the {@link
 * io.tapdb.server.config.DataDirectory} that the node locks.
 */
package io.tapdb.server.config;

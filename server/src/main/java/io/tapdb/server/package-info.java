// SPDX-License-Identifier: Apache-2.0
/**
 * The server process. {@link io.tapdb.server.Main} reads the command line; {@code process}
 * assembles the node from its parts; {@code port} accepts connections; {@code grpc} and {@code
 * wire} speak the client protocols; {@code peer} connects to the other members of the set; {@code
 * inspect} shows what the data directory of a stopped node contains; {@code rehearsal} prepares a
 * secondary's JVM for the role of the primary; {@code config}, {@code log}, {@code http}, {@code
 * console} and {@code metrics} are what their names say.
 */
package io.tapdb.server;

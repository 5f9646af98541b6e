// SPDX-License-Identifier: Apache-2.0
/**
 * The command-line tools that contain parts of a node; {@link io.tapdb.tools.Main} starts them.
 * Tools that need only a connection are in {@link io.tapdb.shell}.
 *
 * <p>{@code backup} is {@code tapdb backup} and {@code tapdb restore}, {@code definitions} the
 * definitions of collections and settings that those carry over, {@code dump} the output of {@code
 * mongodump}, {@code oplog} reads MongoDB's oplog, {@code migrate} moves from MongoDB and back,
 * {@code inspect} reads the data directory of a stopped node, and {@code user} resets a password in
 * it.
 *
 * <p>To add a tool:
 *
 * <ol>
 *   <li>Write a picocli command in a package of its own; {@code UserCommand} with {@code
 *       ResetCommand} is a short example. One that connects to a node mixes in {@code Remote}.
 *   <li>List it among the subcommands of {@code Main}.
 *   <li>Add its name to {@code list_commands} and {@code run_command} in the launcher, {@code
 *       dist/src/main/jvm/run.sh}.
 *   <li>If it takes a password, also name it in {@code Main.connects}, and call {@code
 *       hide_passwords} in the launcher, as {@code become_backup_tool} does.
 *   <li>Describe it in {@code docs/reference/tools.md}, and let {@code EveryCommandTest} run it
 *       from a package.
 * </ol>
 */
package io.tapdb.tools;

// SPDX-License-Identifier: Apache-2.0
/**
 * The JavaScript side: {@link io.tapdb.shell.script.ScriptEngine} runs scripts; the {@code .js}
 * resources of this package define the shell's functions, and the {@code …Calls} classes are the
 * Java functions that those use. {@code lazy.js} loads the rarely needed resources on demand, among
 * them the modules of Node.js in {@code node}.
 *
 * <p>{@link io.tapdb.shell.script.JsReader} and {@link io.tapdb.shell.script.JsWriter} convert
 * values and keep their BSON types. An engine is not thread-safe, except for {@link
 * io.tapdb.shell.script.ScriptEngine#interrupt}.
 */
package io.tapdb.shell.script;

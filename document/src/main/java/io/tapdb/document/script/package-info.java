// SPDX-License-Identifier: Apache-2.0
/**
 * What the query language needs of JavaScript. Operators call the {@link io.tapdb.document.Scripts}
 * of their operation; {@link io.tapdb.document.script.ScriptEngine} is the port behind them.
 */
@NullMarked
package io.tapdb.document.script;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/**
 * Text indexes: {@link io.tapdb.engine.index.text.TextKind} validates their specifications, {@link
 * io.tapdb.engine.index.text.TextKeys} gives a document one key for each of its terms.
 */
package io.tapdb.engine.index.text;

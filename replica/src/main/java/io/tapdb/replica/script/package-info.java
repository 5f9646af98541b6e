// SPDX-License-Identifier: Apache-2.0
/**
 * What a node allows the JavaScript of its requests. Start at {@link
 * io.tapdb.replica.script.NodeScripting}.
 */
@NullMarked
package io.tapdb.replica.script;

import org.jspecify.annotations.NullMarked;

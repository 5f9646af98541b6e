// SPDX-License-Identifier: Apache-2.0
/** What needs a thread: a {@link io.tapdb.script.io.Coroutine} holds the stack of a script. */
@NullMarked
package io.tapdb.script.io;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/**
 * Server-side JavaScript: QuickJS, compiled to WebAssembly and from that to Java's bytecode. Start
 * at {@link io.tapdb.script.QuickJs}. The other side of {@code QuickJsSandbox} is {@code serve.js},
 * in the resources of this package.
 */
@NullMarked
package io.tapdb.script;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** Where all modules get their large buffers: {@link io.tapdb.invariant.io.LargeBuffers}. */
@NullMarked
package io.tapdb.invariant.io;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0

/**
 * What undo costs the writes, and how long it takes. Start with {@link
 * io.tapdb.perf.undo.UndoBenchmark}.
 */
@NullMarked
package io.tapdb.perf.undo;

import org.jspecify.annotations.NullMarked;

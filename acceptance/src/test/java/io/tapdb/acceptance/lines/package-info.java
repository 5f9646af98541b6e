// SPDX-License-Identifier: Apache-2.0
/** Nodes on narrow and dead lines, in network namespaces. */
@NullMarked
package io.tapdb.acceptance.lines;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** TapDB beside MongoDB on narrow, lossy and long lines, in network namespaces. */
@NullMarked
package io.tapdb.perf.distance;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** TapDB beside MongoDB on narrow, lossy and long lines, in network namespaces. */
package io.tapdb.perf.distance;

// SPDX-License-Identifier: Apache-2.0
/** Comparisons of two loads in alternating turns, and the report of a benchmark. */
package io.tapdb.perf.load;

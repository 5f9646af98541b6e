// SPDX-License-Identifier: Apache-2.0
/** Time series collections beside MongoDB's: space, loading and queries. */
package io.tapdb.perf.series;

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import java.util.List;

/** One kind of query on one side. Thread-safe. */
@FunctionalInterface
interface Search {
  /** How many results a query asks for. */
  int TOP = 10;

  /** The ids that the query with this number finds, best first; the numbers wrap around. */
  List<Integer> top(int query);
}

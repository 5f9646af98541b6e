// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

/** The kinds of work that a {@link Neighbour} sends. Those that change the orders come last. */
enum HeavyWork {
  GROUP("$group that collects all items", true),
  SCANS("16 scans at once", true),
  INDEXES("build two indexes", true),
  TRANSACTIONS("transactions of 20,000 updates", true),
  NEW_FIELD("a new field in all documents", true),
  DELETE("delete half, and drop", false),
  LARGE_DOCUMENTS("documents of 12 MB", false),
  IMPORT("import 200 MB", false),
  STREAMS("200 change streams", false);

  final String title;
  final boolean needsOrders;

  HeavyWork(String title, boolean needsOrders) {
    this.title = title;
    this.needsOrders = needsOrders;
  }
}

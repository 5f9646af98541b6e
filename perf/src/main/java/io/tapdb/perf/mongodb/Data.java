// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.io.IOException;

/** What rows need on a side, and what loads and builds create. */
sealed interface Data permits Table, Index, Readings {
  String collection();

  void create(Side side) throws IOException;

  void drop(Side side);
}

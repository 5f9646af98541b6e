// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Rows that may also come as batches. */
public interface BatchSource {
  /**
   * From now on, it may hand rows to a sink and not return them.
   *
   * @param sink asked at most once, and only if there are batches; gives null if it takes none
   */
  void feed(Supplier<@Nullable BatchSink> sink);
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import java.io.IOException;

/** A measurement of recall on one state of an index's files, which it holds until it is closed. */
public interface RecallCheck extends AutoCloseable {
  /** Does some milliseconds of the work, or one search; returns whether more is left. */
  boolean step(Operation operation) throws IOException;

  /** That of the worst field, after the last step; null if none has vectors to compare. */
  Recall result();

  @Override
  void close();
}

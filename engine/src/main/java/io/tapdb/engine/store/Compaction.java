// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.io.IOException;

/** A rewrite of tables that a stable store does in the background on request. Thread-safe. */
public interface Compaction {
  /** The compaction of a store that keeps nothing that is deleted. */
  Compaction NEEDLESS =
      new Compaction() {
        @Override
        public boolean isDone() {
          return true;
        }

        @Override
        public void cancel() {}
      };

  /**
   * Whether it has ended.
   *
   * @throws IOException if it has failed or was cancelled; the data are unharmed
   */
  boolean isDone() throws IOException;

  /** Ends it soon; what it has freed stays free. May be called after the store is closed. */
  void cancel();
}

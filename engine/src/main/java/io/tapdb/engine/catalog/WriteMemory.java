// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.WorkMeter;

/**
 * Where the memory of writes is charged while they are computed, document by document. Used by one
 * thread at a time.
 */
public interface WriteMemory {
  /** Counts nothing and refuses nothing. */
  WriteMemory NONE =
      new WriteMemory() {
        @Override
        public void take(long bytes) {}

        @Override
        public void keep(long bytes) {}
      };

  /** Charges what the present document is about to need; a negative number gives bytes back. */
  void take(long bytes);

  /** Ends the present document: of all that was taken for it, this much stays. */
  void keep(long bytes);

  /** How much the keys of a new version of a document may take, in all indexes together. */
  default long maxKeyBytes() {
    return Long.MAX_VALUE;
  }

  /** Counts the work, so that it can be interrupted. */
  default WorkMeter work() {
    return WorkMeter.NONE;
  }
}

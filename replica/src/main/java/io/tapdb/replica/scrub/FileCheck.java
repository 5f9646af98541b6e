// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.StoreFile;
import io.tapdb.oplog.SegmentCheck;
import io.tapdb.replica.data.Damage;
import java.io.IOException;
import java.util.Optional;

/** The reading of one file, in steps that are as short as its kind allows. */
interface FileCheck {
  /** How much of a segment is read without a pause. */
  long STEP_BYTES = 2L << 20;

  /** What is wrong with a file. */
  record Flaw(String reason, Damage.Entries entries) {}

  /**
   * The outcome of a step.
   *
   * @param flaw only in the last step
   */
  record Step(long bytes, boolean isLast, Optional<Flaw> flaw) {
    static Step whole(long bytes, Optional<String> reason) {
      return new Step(bytes, true, reason.map(each -> new Flaw(each, Damage.Entries.ALL)));
    }
  }

  /** Reads on; throws if that fails for a reason that says nothing about the file. */
  Step step() throws IOException;

  /** Reads the rest of the file without a pause, and closes it. */
  default Optional<Flaw> finish() throws IOException {
    try {
      Step step = step();
      while (!step.isLast()) {
        step = step();
      }
      return step.flaw();
    } finally {
      close();
    }
  }

  /** Releases what it holds between steps. */
  default void close() throws IOException {
    // most have only one step
  }

  static FileCheck of(StoreFile file) {
    return () -> {
      long bytes = file.bytes();
      try {
        file.verify();
        return Step.whole(bytes, Optional.empty());
      } catch (DamagedFileException damaged) {
        return Step.whole(bytes, Optional.of(damaged.reason()));
      }
    };
  }

  static FileCheck of(SegmentCheck segment) {
    return new FileCheck() {
      @Override
      public Step step() throws IOException {
        long bytes = segment.advance(STEP_BYTES);
        return new Step(
            bytes,
            segment.isDone(),
            segment
                .damage()
                .map(at -> new Flaw(at.what(), new Damage.Entries(at.after(), at.next()))));
      }

      @Override
      public void close() throws IOException {
        segment.close();
      }
    };
  }
}

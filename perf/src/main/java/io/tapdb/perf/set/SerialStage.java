// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import java.util.List;
import java.util.Optional;

/** A part of a member's work on writes that no further processor speeds up. */
enum SerialStage {
  LANE("commit lane"),
  STREAMS("sending and receiving entries"),
  PARSING("parsing entries"),
  COMMITTER("writing the oplog, replying"),
  FLUSHER("flushing");

  /**
   * A secondary's lane waits while threads compute the writes of a batch: so many, with enough
   * processors.
   */
  private static final int HANDS = 16;

  private final String label;

  /** The share of some CPU time that is spent in a stage. */
  record Share(SerialStage stage, double share) {}

  SerialStage(String label) {
    this.label = label;
  }

  /**
   * The stage that a thread is in, if any.
   *
   * @param methods of its stack, such as {@code LaneRunner.drain}
   */
  static Optional<Share> of(String thread, List<String> methods) {
    if (methods.contains("Oplog.commit") && methods.contains("FileChannelImpl.force")) {
      // one sync serves any number of writes
      return Optional.empty();
    }
    if (methods.contains("OplogBatch.work")) {
      return Optional.of(new Share(LANE, 1.0 / HANDS));
    }
    return Optional.ofNullable(whole(thread, methods)).map(stage -> new Share(stage, 1));
  }

  private static SerialStage whole(String thread, List<String> methods) {
    if (methods.contains("LaneRunner.drain") || methods.contains("LaneRunner.endPause")) {
      return LANE;
    }
    if (methods.contains("OplogApplier.apply")) {
      return PARSING;
    }
    if (methods.contains("OplogReceiver.take") || methods.contains("FollowerStream.pump")) {
      return STREAMS;
    }
    return thread.equals("oplog-committer") ? COMMITTER : thread.equals("flusher") ? FLUSHER : null;
  }

  @Override
  public String toString() {
    return label;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.CommandStream;
import io.tapdb.harness.stream.StreamTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * One consumer of inserted numbers. After each failure, and from time to time without one, it
 * resumes its change stream on another member.
 */
final class Watcher {
  private static final int WAIT_MILLIS = 200;
  private static final int STEPS_ON_A_MEMBER = 50;

  /** Errors that end a stream for good: InvalidResumeToken, fatal, and history lost. */
  private static final Set<Integer> FATAL = Set.of(260, 280, 286);

  private final TestCluster set;
  private final StreamTarget target;
  private final List<Long> shown = new ArrayList<>();
  private CommandStream stream;
  private Document place;
  private int resumed;

  /** Opens the stream on the primary. */
  Watcher(TestCluster set, StreamTarget target) {
    this.set = set;
    this.target = target;
    this.stream = CommandStream.open(set.direct(set.primary()), target);
    this.place = stream.place();
  }

  /** Reads the next events. */
  void step(RandomGenerator random) {
    read(random.nextInt(set.size()));
    if (random.nextInt(STEPS_ON_A_MEMBER) == 0) {
      close();
    }
  }

  private void read(int member) {
    try {
      if (stream == null) {
        stream = CommandStream.open(set.direct(member), target.after(place));
        resumed++;
      }
      for (Document event : stream.next(WAIT_MILLIS)) {
        shown.add(event.get("documentKey", Document.class).getLong("_id"));
      }
      place = stream.place();
    } catch (TapException failed) {
      stream = null;
      if (failed instanceof TapCommandException refused && FATAL.contains(refused.code())) {
        throw new IllegalStateException("a stream cannot be resumed after " + place, refused);
      }
      throw failed;
    }
  }

  /** Reads up to a number; returns all that were shown. */
  List<Long> readTo(long last) {
    try {
      TestCluster.await("the end of a stream", () -> hasShown(last));
    } catch (IllegalStateException late) {
      // the number is reported as missing
    }
    return List.copyOf(shown);
  }

  private boolean hasShown(long last) {
    try {
      read(set.primary());
    } catch (TapException failed) {
      return false;
    }
    return !shown.isEmpty() && shown.getLast() == last;
  }

  /** How often the stream was resumed. */
  int resumed() {
    return resumed;
  }

  /** Closes the stream; the next read resumes it. */
  void close() {
    if (stream != null) {
      stream.close();
      stream = null;
    }
  }
}

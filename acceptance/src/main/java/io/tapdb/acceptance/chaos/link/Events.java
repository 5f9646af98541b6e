// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.link;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.CommandStream;
import io.tapdb.harness.stream.StreamTarget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.bson.Document;

/** The events of a collection, read from changing members of its set. Not thread-safe. */
final class Events {
  private static final int WAIT_MILLIS = 20;

  /** Errors that end a stream for good: InvalidResumeToken, fatal, and history lost. */
  private static final Set<Integer> FATAL = Set.of(260, 280, 286);

  private final TestCluster set;
  private final StreamTarget target;
  private final Deque<String> unmatched = new ArrayDeque<>();
  private CommandStream stream;
  private Document place;

  /** Begins at the present. */
  Events(TestCluster set, String database, String collection) {
    this.set = set;
    this.target = StreamTarget.collection(database, collection);
    this.stream = CommandStream.open(set.direct(set.primary()), target);
    this.place = stream.place();
  }

  /** Reads what has happened since the last call; uses that member if the stream has broken. */
  void read(int member) {
    try {
      if (stream == null) {
        stream = CommandStream.open(set.direct(member), target.after(place));
      }
      stream.next(WAIT_MILLIS).forEach(event -> unmatched.add(change(event)));
      place = stream.place();
    } catch (TapException failed) {
      stream = null;
      if (failed instanceof TapCommandException refused && FATAL.contains(refused.code())) {
        throw new IllegalStateException("a stream cannot be resumed after " + place, refused);
      }
      throw failed;
    }
  }

  /** What an event says, without where and when it happened. */
  private static String change(Document event) {
    Document change = new Document();
    for (String field :
        List.of("operationType", "documentKey", "fullDocument", "updateDescription")) {
      change.append(field, event.get(field));
    }
    return change.toJson();
  }

  /**
   * Forgets the events that both have read.
   *
   * @return their number
   * @throws IllegalStateException if the copy has shown another event than this origin
   */
  int match(Events copy) {
    int matched = 0;
    for (; !unmatched.isEmpty() && !copy.unmatched.isEmpty(); matched++) {
      String expected = unmatched.remove();
      String shown = copy.unmatched.remove();
      if (!expected.equals(shown)) {
        throw new IllegalStateException("the mirror has " + shown + " instead of " + expected);
      }
    }
    return matched;
  }

  /** Whether it has read an event with that text that is not matched yet. */
  boolean endsWith(String text) {
    return !unmatched.isEmpty() && unmatched.getLast().contains(text);
  }
}

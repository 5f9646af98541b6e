// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import io.tapdb.replica.port.ProcessFacts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The most recent log lines, for {@code getLog}. Thread-safe. */
final class RecentLines {
  /** Keeps the reply of {@code getLog} within the size of a document when lines are long. */
  static final int MAX_CHARACTERS = 5 << 20;

  private final int limit;
  private final Deque<String> lines = new ArrayDeque<>();
  private long written;
  private long characters;

  RecentLines(int limit) {
    this.limit = limit;
  }

  synchronized void add(String line) {
    characters += line.length();
    while (!lines.isEmpty() && (lines.size() == limit || characters > MAX_CHARACTERS)) {
      characters -= lines.removeFirst().length();
    }
    lines.addLast(line);
    written++;
  }

  synchronized ProcessFacts.LogLines kept() {
    return new ProcessFacts.LogLines(written, List.copyOf(lines));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * Makes every choice and repetition of a Java pattern look at the text, which is the only place
 * where a search can be interrupted. A pattern such as {@code (|)(|)(|)...} would otherwise
 * backtrack for ever without reading a character. An empty lookahead is added wherever nothing has
 * to be read; it always matches, and asks the text for its length.
 */
final class Probes {
  private static final String PROBE = "(?=)";

  /** Matches the start of translated anchors, references and lookbehinds. */
  private static final Pattern MAY_BE_EMPTY =
      Pattern.compile("[$^]|\\\\[AZzbBGk]|\\(\\?(?:>\\^|:\\\\[0-9]|<[=!])");

  private record Group(int start, boolean readBefore) {}

  private final StringBuilder java;
  private final Deque<Group> open = new ArrayDeque<>();

  /** Whether the current alternative looks at the text before its last item. */
  private boolean reads;

  private boolean lastReads;

  /** Where the last item starts if it may match without a look; otherwise -1. */
  private int emptyStart = -1;

  Probes(StringBuilder java) {
    this.java = java;
  }

  /** Appends a probe before the next item. */
  void add() {
    java.append(PROBE);
  }

  /** Called after an item has been appended from this position on. */
  void item(int start) {
    if (start < java.length()) {
      reads |= lastReads;
      lastReads = !MAY_BE_EMPTY.matcher(java).region(start, java.length()).lookingAt();
      emptyStart = lastReads ? -1 : start;
    }
  }

  /** Called after options have been set; a quantifier cannot reach the item before them. */
  void setting() {
    emptyStart = -1;
  }

  /** Called before a quantifier is appended. */
  void quantifier(boolean allowsNone) {
    if (emptyStart >= 0) {
      java.insert(emptyStart, "(?:").append(PROBE).append(')');
      emptyStart = -1;
    }
    lastReads &= !allowsNone;
  }

  /** Called after the start of a group has been appended from this position on. */
  void opened(int start) {
    open.push(new Group(start, reads || lastReads));
    begin();
  }

  /** Appends the bar between two alternatives. */
  void alternative() {
    end('|');
  }

  /** Appends the end of a group. */
  void close() {
    end(')');
    Group group = open.pop();
    reads = group.readBefore();
    item(group.start());
  }

  private void end(char sign) {
    java.append(reads || lastReads ? "" : PROBE).append(sign);
    begin();
  }

  private void begin() {
    reads = false;
    lastReads = false;
    emptyStart = -1;
  }
}

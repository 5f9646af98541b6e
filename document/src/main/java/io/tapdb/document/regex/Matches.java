// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The matches of a pattern in one text, from left to right. Group 0 is the whole match. */
public final class Matches {
  private final Matcher matcher;
  private final CharSequence text;
  private final List<Integer> skips;

  /** Takes {@link PcreTranslator.Translated#skips}. */
  Matches(Pattern pattern, CharSequence text, List<Integer> skips) {
    // with transparent bounds, each lookahead asks the text for its length
    this.matcher = pattern.matcher(text).useTransparentBounds(true);
    this.text = text;
    this.skips = skips;
  }

  /** Moves to the next match, if there is one. */
  public boolean find() {
    while (findAny()) {
      if (skips.isEmpty() || skips.stream().allMatch(skip -> matcher.start(skip) < 0)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a match begins exactly there; only for a pattern without alternatives to skip. */
  boolean beginsAt(int index) {
    return matcher.useAnchoringBounds(false).region(index, matcher.regionEnd()).lookingAt();
  }

  /** After an empty match Java moves on by one char, which may be half a character. */
  private boolean findAny() {
    boolean splits =
        matcher.hasMatch()
            && matcher.start() == matcher.end()
            && matcher.end() + 1 < text.length()
            && Character.isHighSurrogate(text.charAt(matcher.end()));
    return splits ? matcher.find(matcher.end() + 2) : matcher.find();
  }

  public int groupCount() {
    return matcher.groupCount() - skips.size();
  }

  /** Where a group begins; -1 if it is no part of the match. */
  public int start(int group) {
    return matcher.start(PcreReferences.inJava(group, skips));
  }

  public int end(int group) {
    return matcher.end(PcreReferences.inJava(group, skips));
  }
}

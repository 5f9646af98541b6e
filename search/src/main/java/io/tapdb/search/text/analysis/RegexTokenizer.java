// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import java.io.IOException;
import java.io.StringWriter;
import java.util.regex.Matcher;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;

/** Makes tokens of a group of each match of a {@link BoundedRegex}, or of what lies between. */
final class RegexTokenizer extends Tokenizer {
  /** In place of a group. */
  static final int BETWEEN = -1;

  private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
  private final OffsetAttribute offset = addAttribute(OffsetAttribute.class);
  private final BoundedRegex regex;
  private final int group;
  private String text = "";
  private Matcher matcher;
  private int done;

  RegexTokenizer(BoundedRegex regex, int group) {
    this.regex = regex;
    this.group = group;
  }

  @Override
  public void reset() throws IOException {
    super.reset();
    StringWriter all = new StringWriter();
    input.transferTo(all);
    text = all.toString();
    matcher = regex.matcher(text);
    done = 0;
  }

  @Override
  public boolean incrementToken() {
    while (done < text.length()) {
      boolean found = regex.find(matcher);
      int start = done;
      int end = found ? matcher.start() : text.length();
      done = found ? matcher.end() : text.length();
      if (group != BETWEEN) {
        start = found ? matcher.start(group) : 0;
        end = found ? matcher.end(group) : 0;
      }
      if (start < end) {
        clearAttributes();
        term.append(text, start, end);
        offset.setOffset(correctOffset(start), correctOffset(end));
        return true;
      }
    }
    return false;
  }

  @Override
  public void end() throws IOException {
    super.end();
    offset.setOffset(correctOffset(text.length()), correctOffset(text.length()));
  }

  @Override
  public void close() throws IOException {
    super.close();
    text = "";
    matcher = null;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import java.util.Iterator;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionLengthAttribute;

/** What an analyzer has made of the text of a query, to be read any number of times. */
public record Tokens(List<Token> list) {
  private static final int TOKEN_BYTES = 80;

  /**
   * An edge in a graph of words.
   *
   * @param step how many positions after the token before it begins
   * @param span how many it covers
   */
  public record Token(String term, int step, int span) {}

  public List<String> terms() {
    return list.stream().map(Token::term).toList();
  }

  /** About what they take of the heap. */
  public long bytes() {
    return list.stream().mapToLong(token -> TOKEN_BYTES + 2L * token.term.length()).sum();
  }

  public TokenStream stream() {
    return new Replay(list);
  }

  private static final class Replay extends TokenStream {
    private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
    private final PositionIncrementAttribute step = addAttribute(PositionIncrementAttribute.class);
    private final PositionLengthAttribute span = addAttribute(PositionLengthAttribute.class);
    private final List<Token> tokens;
    private Iterator<Token> left;

    Replay(List<Token> tokens) {
      this.tokens = tokens;
    }

    @Override
    public void reset() {
      left = tokens.iterator();
    }

    @Override
    public boolean incrementToken() {
      if (!left.hasNext()) {
        return false;
      }
      Token token = left.next();
      clearAttributes();
      term.append(token.term);
      step.setPositionIncrement(token.step);
      span.setPositionLength(token.span);
      return true;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.apache.lucene.analysis.TokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;

/** Replaces each token by one or more others at its position. */
final class Variants extends TokenFilter {
  private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
  private final PositionIncrementAttribute step = addAttribute(PositionIncrementAttribute.class);
  private final Function<String, List<String>> variants;
  private Iterator<String> left = Collections.emptyIterator();
  private State original;

  Variants(TokenStream input, Function<String, List<String>> variants) {
    super(input);
    this.variants = variants;
  }

  @Override
  public boolean incrementToken() throws IOException {
    if (left.hasNext()) {
      restoreState(original);
      step.setPositionIncrement(0);
    } else if (input.incrementToken()) {
      original = captureState();
      left = variants.apply(term.toString()).iterator();
    } else {
      return false;
    }
    term.setEmpty().append(left.next());
    return true;
  }

  @Override
  public void reset() throws IOException {
    super.reset();
    left = Collections.emptyIterator();
  }
}

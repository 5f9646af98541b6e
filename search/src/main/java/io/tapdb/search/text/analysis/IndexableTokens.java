// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import java.io.IOException;
import org.apache.lucene.analysis.FilteringTokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.util.UnicodeUtil;

/**
 * Mends what would make Lucene refuse a whole document: it drops a term that is too long, and keeps
 * offsets from going backwards.
 */
final class IndexableTokens extends FilteringTokenFilter {
  private static final int MAX_BYTES_OF_CHAR = 3;

  private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
  private final OffsetAttribute offset = addAttribute(OffsetAttribute.class);
  private int lastStart;

  IndexableTokens(TokenStream input) {
    super(input);
  }

  @Override
  protected boolean accept() {
    lastStart = Math.max(lastStart, offset.startOffset());
    offset.setOffset(lastStart, Math.max(lastStart, offset.endOffset()));
    return term.length() <= IndexWriter.MAX_TERM_LENGTH / MAX_BYTES_OF_CHAR
        || UnicodeUtil.calcUTF16toUTF8Length(term, 0, term.length()) <= IndexWriter.MAX_TERM_LENGTH;
  }

  @Override
  public void reset() throws IOException {
    super.reset();
    lastStart = 0;
  }
}

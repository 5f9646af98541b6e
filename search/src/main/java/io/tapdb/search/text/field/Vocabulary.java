// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.TapdbException;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.util.StringHelper;

/**
 * Bounds the different terms of a record. Lucene holds some hundred bytes for each, and cannot
 * write any of them out before the record's end.
 */
final class Vocabulary {
  static final int MAX_TERMS = 400_000;

  /** Terms are told apart by so many hashes, which are the same on every member. */
  private static final int HASHES = 1 << 23;

  private final Analyzer analyzer;
  private final int mask;
  private final BitSet seen = new BitSet();
  private int terms;

  /**
   * An empty vocabulary.
   *
   * @param counts false for a record that is too small for the bound, which saves a megabyte
   */
  Vocabulary(Analyzer analyzer, boolean counts) {
    this.analyzer = analyzer;
    this.mask = counts ? HASHES - 1 : 0;
  }

  /**
   * Analyzes the texts among some fields, whose names no other call has.
   *
   * @throws TapdbException if their terms are too many, or the analyzer gives up; none counts then
   */
  void add(List<Field> fields) {
    int before = terms;
    try {
      for (Field field : fields) {
        if (field.fieldType().tokenized()
            && field.fieldType().indexOptions() != IndexOptions.NONE) {
          String text = field.stringValue();
          var unused = LargeBuffers.take(text == null ? 0 : text.length(), () -> count(field));
        }
      }
    } catch (TapdbException refused) {
      terms = before;
      // their hashes would hide the terms of later fields
      seen.clear();
      throw refused;
    }
  }

  /** Returns the number of terms so far. */
  private int count(Field field) {
    int seed = field.name().hashCode();
    try (TokenStream tokens = field.tokenStream(analyzer, null)) {
      TermToBytesRefAttribute term = tokens.getAttribute(TermToBytesRefAttribute.class);
      tokens.reset();
      while (tokens.incrementToken()) {
        int hash = StringHelper.murmurhash3_x86_32(term.getBytesRef(), seed) & mask;
        if (!seen.get(hash) && ++terms > MAX_TERMS) {
          throw SearchError.of("it has too many different words or grams");
        }
        seen.set(hash);
      }
      tokens.end();
      return terms;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.search.text.SearchError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.StringHelper;

/**
 * Bounds the different terms of a record. Lucene holds some hundred bytes for each, and cannot
 * write any of them out before the record's end.
 */
final class Vocabulary {
  static final int MAX_TERMS = 400_000;

  /** Terms are told apart by so many hashes, which are the same on every member. */
  private static final int HASHES = 1 << 23;

  private final BitSet seen = new BitSet(HASHES);
  private int terms;

  private Vocabulary() {}

  /** Analyzes the texts of a block, and throws as soon as they have too many terms. */
  static void check(List<Document> block, Analyzer analyzer) {
    Vocabulary vocabulary = new Vocabulary();
    for (Document document : block) {
      for (IndexableField field : document) {
        if (field.fieldType().tokenized()
            && field.fieldType().indexOptions() != IndexOptions.NONE) {
          vocabulary.add(field, analyzer);
        }
      }
    }
  }

  private void add(IndexableField field, Analyzer analyzer) {
    int seed = field.name().hashCode();
    try (TokenStream tokens = field.tokenStream(analyzer, null)) {
      TermToBytesRefAttribute term = tokens.getAttribute(TermToBytesRefAttribute.class);
      tokens.reset();
      while (tokens.incrementToken()) {
        int hash = StringHelper.murmurhash3_x86_32(term.getBytesRef(), seed) & (HASHES - 1);
        if (!seen.get(hash) && ++terms > MAX_TERMS) {
          throw SearchError.of("the document has too many different words or grams for an index");
        }
        seen.set(hash);
      }
      tokens.end();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.cost;

import java.io.IOException;
import java.util.function.LongConsumer;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.automaton.CompiledAutomaton;

/**
 * A segment that counts the terms, positions and points that are read from it, and charges what
 * Lucene builds of them.
 */
public final class MeteredReader extends FilterLeafReader {
  /** Postings in files are decoded into buffers. */
  private static final int STORED_POSTINGS_BYTES = 6 << 10;

  private static final int PLAIN_POSTINGS_BYTES = 256;

  /** A phrase with synonyms gathers the positions of a document in a growing array. */
  private static final int PHRASE_POSITION_BYTES = 8;

  /** Each position becomes a match of a passage. */
  private static final int MARKED_POSITION_BYTES = 48;

  final SearchCost cost;
  final LongConsumer memory;
  final int postingsBytes;
  final int positionBytes;

  private MeteredReader(
      LeafReader in, SearchCost cost, LongConsumer memory, int postingsBytes, int positionBytes) {
    super(in);
    this.cost = cost;
    this.memory = memory;
    this.postingsBytes = postingsBytes;
    this.positionBytes = positionBytes;
  }

  static MeteredReader ofSegment(LeafReader segment, int number, SearchCost cost) {
    LongConsumer memory = bytes -> cost.hold(number, bytes);
    return new MeteredReader(segment, cost, memory, STORED_POSTINGS_BYTES, PHRASE_POSITION_BYTES);
  }

  /** For the index in memory of a text that is highlighted. */
  public static MeteredReader ofText(LeafReader text, SearchCost cost, LongConsumer memory) {
    return new MeteredReader(text, cost, memory, PLAIN_POSTINGS_BYTES, MARKED_POSITION_BYTES);
  }

  @Override
  public Terms terms(String field) throws IOException {
    Terms terms = in.terms(field);
    if (terms == null) {
      return null;
    }
    return new FilterTerms(terms) {
      @Override
      public TermsEnum iterator() throws IOException {
        return new MeteredTerms(terms.iterator(), MeteredReader.this);
      }

      @Override
      public TermsEnum intersect(CompiledAutomaton automaton, BytesRef start) throws IOException {
        return new MeteredTerms(terms.intersect(automaton, start), MeteredReader.this);
      }

      @Override
      public BytesRef getMin() throws IOException {
        return terms.getMin();
      }

      @Override
      public BytesRef getMax() throws IOException {
        return terms.getMax();
      }
    };
  }

  @Override
  public PointValues getPointValues(String field) throws IOException {
    PointValues points = in.getPointValues(field);
    return points == null ? null : new MeteredPoints(points, this);
  }

  /** Charges the set in which one clause gathers its matches: a list at first, and then bits. */
  final class Gathered {
    private long bytes;

    void add(long documents) {
      cost.meter().pass(documents);
      long more = Math.min(documents * Integer.BYTES, maxDoc() / Byte.SIZE - bytes);
      if (more > 0) {
        memory.accept(more);
        bytes += more;
      }
    }
  }

  @Override
  public CacheHelper getCoreCacheHelper() {
    return in.getCoreCacheHelper();
  }

  @Override
  public CacheHelper getReaderCacheHelper() {
    return null;
  }
}
